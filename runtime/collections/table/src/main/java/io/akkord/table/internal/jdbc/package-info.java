/** What tables and streams share to work with relational databases. An object that holds a connection is for one thread. */
package io.akkord.table.internal.jdbc;
