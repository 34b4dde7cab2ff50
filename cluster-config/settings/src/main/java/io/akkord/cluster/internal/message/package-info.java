/** Helps to tell users what is wrong, by spelling suggestions. For nodes and tools, and safe for use by several threads. */
@NullMarked
package io.akkord.cluster.internal.message;

import org.jspecify.annotations.NullMarked;
