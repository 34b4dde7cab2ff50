/** Finds the files that a user's SQL names. For the library only; what is public is a value, for any thread. */
package io.akkord.table.internal.source.sql;
