/** What a line of the log is about, as fields beside its text, and notices for the user of a program. For every layer that logs; any thread. */
@NullMarked
package io.akkord.execution.log;

import org.jspecify.annotations.NullMarked;
