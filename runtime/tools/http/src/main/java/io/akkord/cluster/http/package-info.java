/** The HTTP port of a node: which routes it has. Nobody imports it: a node finds it as a service. */
@NullMarked
package io.akkord.cluster.http;

import org.jspecify.annotations.NullMarked;
