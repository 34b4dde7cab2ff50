/** Gives other packages what they need of {@code io.akkord.learn.prepare} beyond its API. Any thread may call it. */
@NullMarked
package io.akkord.learn.prepare.internal;

import org.jspecify.annotations.NullMarked;
