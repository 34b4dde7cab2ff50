/** Dense linear algebra on one block, with OpenBLAS. Internal. */
@NullMarked
package io.akkord.array.internal.dense;

import org.jspecify.annotations.NullMarked;
