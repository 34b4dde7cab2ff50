/** The command {@code akkord sql}. Nobody imports it: the command line finds it as a service. For the thread of the command. */
package io.akkord.cluster.sql;
