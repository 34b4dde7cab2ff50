/** Gives other packages what they need of {@code io.akkord.learn.evaluate} beyond its API. Any thread may call it. */
@NullMarked
package io.akkord.learn.evaluate.internal;

import org.jspecify.annotations.NullMarked;
