/** The server, and who may ask it what; it knows no route itself. Handlers run on its threads, several at a time. */
@NullMarked
package io.akkord.cluster.http.server;

import org.jspecify.annotations.NullMarked;
