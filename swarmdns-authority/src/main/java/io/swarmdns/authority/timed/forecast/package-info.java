/// Judges the steps of timed changes, both when they are due and in advance. Start reading at
/// [StepJudge].
@NullMarked
package io.swarmdns.authority.timed.forecast;

import org.jspecify.annotations.NullMarked;
