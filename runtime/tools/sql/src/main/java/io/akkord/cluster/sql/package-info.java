/** The command {@code akkord sql}. The command line finds it as a service; {@code akkord predict} shares its session and its output. For the thread of the command. */
package io.akkord.cluster.sql;
