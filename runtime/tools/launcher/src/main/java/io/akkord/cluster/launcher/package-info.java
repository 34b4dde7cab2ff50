/** The commands that belong to the script {@code akkord} itself, {@code classpath} and {@code warm-up}, and {@code stream}. */
@NullMarked
package io.akkord.cluster.launcher;

import org.jspecify.annotations.NullMarked;
