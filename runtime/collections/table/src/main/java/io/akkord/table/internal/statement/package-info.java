/** The statements that {@code akkord sql} and the JDBC driver share. It uses tables only through their API. */
package io.akkord.table.internal.statement;
