/** What preparations find out about the training data, and the transforms that they become. For {@code io.akkord.learn} and its workers; values. */
@NullMarked
package io.akkord.learn.prepare.internal.fitted;

import org.jspecify.annotations.NullMarked;
