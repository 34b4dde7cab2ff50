/** What the graphs of each owner take, held against a quota. For the catalogue; one thread. */
@NullMarked
package io.akkord.core.quota;

import org.jspecify.annotations.NullMarked;
