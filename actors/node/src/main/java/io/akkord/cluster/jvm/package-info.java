/**
 * Keeps the JVM's own warnings and stack traces from the user of a node or a command. Safe for use by several threads.
 */
@NullMarked
package io.akkord.cluster.jvm;

import org.jspecify.annotations.NullMarked;
