/**
 * Provides random forests, implemented in Java, and gradient boosting, implemented with LightGBM. Learners and models
 * can be shared between threads.
 */
@NullMarked
package io.akkord.learn.tree;

import org.jspecify.annotations.NullMarked;
