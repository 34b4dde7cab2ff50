/** The solvers of linear models. For the learners only; immutable, for any thread. */
@NullMarked
package io.akkord.learn.linear.internal.solve;

import org.jspecify.annotations.NullMarked;
