/** The solvers and the file format of vector machines. For {@code io.akkord.learn.svm} only; for any thread. */
@NullMarked
package io.akkord.learn.svm.internal.solve;

import org.jspecify.annotations.NullMarked;
