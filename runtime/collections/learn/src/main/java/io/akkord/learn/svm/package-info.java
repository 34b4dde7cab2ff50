/** Provides kernel and linear support vector machines. Learners and models can be shared between threads. */
@NullMarked
package io.akkord.learn.svm;

import org.jspecify.annotations.NullMarked;
