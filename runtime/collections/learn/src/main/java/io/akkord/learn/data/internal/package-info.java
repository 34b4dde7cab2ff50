/** How the rows of a dataset are stored, split and shuffled. Instances are immutable unless they are builders. */
@NullMarked
package io.akkord.learn.data.internal;

import org.jspecify.annotations.NullMarked;
