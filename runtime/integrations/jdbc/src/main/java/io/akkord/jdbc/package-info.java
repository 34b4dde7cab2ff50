/** The JDBC driver. Programs use it through {@code java.sql}. Any thread may cancel or close what another one uses. */
package io.akkord.jdbc;
