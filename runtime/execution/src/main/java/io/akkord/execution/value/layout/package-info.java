/** Reading values whose classes have gained, lost or reordered members since they were written. Any thread. */
@NullMarked
package io.akkord.execution.value.layout;

import org.jspecify.annotations.NullMarked;
