/** Encodings of text files, for the readers of tables and bags. A stream belongs to one thread. */
package io.akkord.storage.text;
