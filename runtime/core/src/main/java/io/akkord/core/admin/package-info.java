/** What an operator is told of nodes and graphs, and what follows from it. Pure; the records travel between nodes. */
@NullMarked
package io.akkord.core.admin;

import org.jspecify.annotations.NullMarked;
