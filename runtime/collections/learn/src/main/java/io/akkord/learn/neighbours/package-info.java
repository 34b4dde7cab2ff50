/** Provides k-nearest neighbors classification and regression. Learners and models can be shared between threads. */
@NullMarked
package io.akkord.learn.neighbours;

import org.jspecify.annotations.NullMarked;
