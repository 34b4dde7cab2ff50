/** Provides a durable inbox for stream input that cannot be read twice, such as sockets and iterators. */
@NullMarked
package io.akkord.stream.inbox;

import org.jspecify.annotations.NullMarked;
