/** What clients reach first: it finds the supervisor of a graph, lists graphs, and lets nodes leave. */
@NullMarked
package io.akkord.actors.gateway;

import org.jspecify.annotations.NullMarked;
