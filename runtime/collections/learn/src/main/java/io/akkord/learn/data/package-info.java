/**
 * Defines datasets, their features and labels, and their splits. These values can be shared between threads as long as
 * their arrays are not modified.
 */
@NullMarked
package io.akkord.learn.data;

import org.jspecify.annotations.NullMarked;
