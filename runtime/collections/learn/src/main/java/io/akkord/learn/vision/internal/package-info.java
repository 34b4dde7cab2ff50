/** Contains what workers run for {@code akkord predict}, so that allowing the learning library is enough for it. */
@NullMarked
package io.akkord.learn.vision.internal;

import org.jspecify.annotations.NullMarked;
