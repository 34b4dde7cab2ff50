/** What the stream module and the tools both know about the graphs of a stream. This is not API, and any thread may call it. */
@NullMarked
package io.akkord.api.internal.stream;

import org.jspecify.annotations.NullMarked;
