/** What tables and streams share to write rows to relational databases. An object that holds a connection is for one thread. */
package io.akkord.table.internal.jdbc;
