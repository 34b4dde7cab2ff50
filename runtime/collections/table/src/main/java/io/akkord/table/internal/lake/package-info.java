/** What Delta Lake and Iceberg share. Their modules say which files make a version of a table, and this package plans the reading. */
package io.akkord.table.internal.lake;
