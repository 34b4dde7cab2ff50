/** What a query knows of where rows come from. For the library only; values, for any thread. */
package io.akkord.table.internal.source;
