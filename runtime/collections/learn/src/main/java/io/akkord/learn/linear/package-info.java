/**
 * Provides linear and logistic regression, which find the global optimum over any number of partitions. Learners and
 * models can be shared between threads.
 */
@NullMarked
package io.akkord.learn.linear;

import org.jspecify.annotations.NullMarked;
