/** The pages of the console, what they ask, and the two ways to them: a server and a file. Their sources are in {@code pages}. */
@NullMarked
package io.akkord.cluster.console.page;

import org.jspecify.annotations.NullMarked;
