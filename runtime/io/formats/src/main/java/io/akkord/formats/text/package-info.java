/** Turns the bytes of files into text and lines, for tables, bags and streams. A stream or scanner belongs to one thread. */
package io.akkord.formats.text;
