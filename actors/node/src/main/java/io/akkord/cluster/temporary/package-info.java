/** The local sessions of the command line and the JDBC driver. */
package io.akkord.cluster.temporary;
