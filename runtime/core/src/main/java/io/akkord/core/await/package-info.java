/**
 * What tasks wait for outside of their graph, and what comes of it: the rules and tables that supervisors and inline sessions share.
 * Each instance belongs to one thread at a time.
 */
package io.akkord.core.await;
