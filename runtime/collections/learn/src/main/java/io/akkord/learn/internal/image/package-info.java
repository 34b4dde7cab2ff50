/** Resizes images as a model requires. The classes are immutable. */
@NullMarked
package io.akkord.learn.internal.image;

import org.jspecify.annotations.NullMarked;
