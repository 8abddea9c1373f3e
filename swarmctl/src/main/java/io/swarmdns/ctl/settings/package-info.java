/// Reads, writes and applies settings files. Start with [io.swarmdns.ctl.settings.SettingsPlan].
@NullMarked
package io.swarmdns.ctl.settings;

import org.jspecify.annotations.NullMarked;
