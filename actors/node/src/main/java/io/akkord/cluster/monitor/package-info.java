/** What can be known of a node from outside, and the place of the module that serves it by HTTP. Safe for use by several threads. */
@NullMarked
package io.akkord.cluster.monitor;

import org.jspecify.annotations.NullMarked;
