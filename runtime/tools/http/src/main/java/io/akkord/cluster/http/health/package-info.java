/** Whether a node lives, and whether it is fit for work. For the server's threads, several at a time. */
@NullMarked
package io.akkord.cluster.http.health;

import org.jspecify.annotations.NullMarked;
