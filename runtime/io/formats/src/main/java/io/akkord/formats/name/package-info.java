/** Matches the names in files with the components of records, for tables, bags and streams. Safe for any thread. */
package io.akkord.formats.name;
