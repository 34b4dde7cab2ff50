/** Dates and times as files spell them, for tables, bags and streams. Parsers are safe for any thread. */
package io.akkord.formats.time;
