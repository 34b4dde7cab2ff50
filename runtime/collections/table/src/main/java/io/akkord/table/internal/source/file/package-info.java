/** What tables of all formats do with files: find them, match their columns, share them out. For sources only; values, for any thread. */
package io.akkord.table.internal.source.file;
