/** Tables of JSON and JSON Lines files. For the library only; what is public is a value, for any thread. */
package io.akkord.table.internal.source.json;
