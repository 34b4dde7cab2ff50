/** Puts the files of a saved array in their places, and keeps the former array until the new one is complete. */
@NullMarked
package io.akkord.array.internal.commit;

import org.jspecify.annotations.NullMarked;
