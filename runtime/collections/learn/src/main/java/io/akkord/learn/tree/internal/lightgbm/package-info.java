/** Trees as LightGBM grows, writes and reads them. For {@code io.akkord.learn.tree} only; records are for any thread. */
@NullMarked
package io.akkord.learn.tree.internal.lightgbm;

import org.jspecify.annotations.NullMarked;
