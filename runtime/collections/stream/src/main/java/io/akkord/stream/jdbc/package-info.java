/**
 * Provides thread-safe stream sources and sinks for relational databases. The workers need {@code akkord-table} and the
 * JDBC driver.
 */
@NullMarked
package io.akkord.stream.jdbc;

import org.jspecify.annotations.NullMarked;
