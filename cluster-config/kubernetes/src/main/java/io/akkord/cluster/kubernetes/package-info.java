/** What a process in a pod asks of Kubernetes. Nobody imports it: it is found as a service. Calls block; any thread may make them. */
@NullMarked
package io.akkord.cluster.kubernetes;

import org.jspecify.annotations.NullMarked;
