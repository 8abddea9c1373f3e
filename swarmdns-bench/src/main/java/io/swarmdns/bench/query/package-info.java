/// Benchmarks and profiles of loading zones and answering queries. Start reading with
/// [AnswerBench].
@NullMarked
package io.swarmdns.bench.query;

import org.jspecify.annotations.NullMarked;
