/**
 * What guards connections: mutual TLS from PEM files, and the making of such files, or the cluster's secret, and its
 * file. Uses the JDK only. Values here are safe to share between threads.
 */
@NullMarked
package io.akkord.cluster.tls;

import org.jspecify.annotations.NullMarked;
