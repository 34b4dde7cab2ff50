/** The command {@code akkord predict}. Nobody imports it: the command line finds it as a service. For the thread of the command. */
@NullMarked
package io.akkord.cluster.predict;

import org.jspecify.annotations.NullMarked;
