/// The leader's jobs that sign zones, advance rollovers and maintain overlays. Start reading with
/// [SigningScheduler].
@NullMarked
package io.swarmdns.authority.dnssec.jobs;

import org.jspecify.annotations.NullMarked;
