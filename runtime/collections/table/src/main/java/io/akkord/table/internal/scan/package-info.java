/** What a query needs of a source, so that the source can skip files, row groups and rows. The values are immutable. */
package io.akkord.table.internal.scan;
