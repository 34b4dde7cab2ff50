/** The tasks of k-means. For {@code cluster} and for workers only. Values, for any thread. */
@NullMarked
package io.akkord.learn.cluster.internal.lloyd;

import org.jspecify.annotations.NullMarked;
