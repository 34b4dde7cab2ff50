/** Who may do what in a cluster. Values, for any thread. */
@NullMarked
package io.akkord.core.access;

import org.jspecify.annotations.NullMarked;
