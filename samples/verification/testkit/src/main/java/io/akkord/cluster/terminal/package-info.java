/** Runs commands in this JVM and keeps what they write. */
@NullMarked
package io.akkord.cluster.terminal;

import org.jspecify.annotations.NullMarked;
