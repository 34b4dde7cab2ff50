/**
 * What tasks wait for outside of their graph, and what comes of it.
 * Each instance belongs to one thread at a time.
 */
package io.akkord.core.await;
