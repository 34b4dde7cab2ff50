/** What a worker keeps between the batches of its streams, and the settings of its clients. Connectors use it from any thread. */
@NullMarked
package io.akkord.stream.internal.client;

import org.jspecify.annotations.NullMarked;
