/// Reads, writes and applies settings files. Start with [io.swarmdns.ctl.apply.SettingsPlan].
@NullMarked
package io.swarmdns.ctl.apply;

import org.jspecify.annotations.NullMarked;
