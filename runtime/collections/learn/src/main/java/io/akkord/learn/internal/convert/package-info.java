/**
 * Makes rows of the partitions of tables, arrays and images, and partitions of predictions. For {@code io.akkord.learn} and its workers;
 * values. Files are reached only as {@code akkord.files.allow} says.
 */
@NullMarked
package io.akkord.learn.internal.convert;

import org.jspecify.annotations.NullMarked;
