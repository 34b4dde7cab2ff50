/** What stays of a named graph when its history is pruned. */
@NullMarked
package io.akkord.core.name;

import org.jspecify.annotations.NullMarked;
