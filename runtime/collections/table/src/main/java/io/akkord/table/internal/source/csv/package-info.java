/** Tables of CSV and TSV files, as people save them. For the library only; what is public is a value, for any thread. */
package io.akkord.table.internal.source.csv;
