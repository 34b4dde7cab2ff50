/** What a platform can tell of addresses. Settings import it, and modules that implement it. Any thread may ask. */
@NullMarked
package io.akkord.cluster.discovery;

import org.jspecify.annotations.NullMarked;
