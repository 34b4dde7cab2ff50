/** Brings all rows of a dataset to one task by way of files, and shares a worker between such tasks. Only the tree learners use it. */
@NullMarked
package io.akkord.learn.tree.internal.rows;

import org.jspecify.annotations.NullMarked;
