/**
 * Opens connections to relational databases and classifies their errors, for the journal, tables and streams. It is not API. One
 * thread uses a connection at a time.
 */
@NullMarked
package io.akkord.database;

import org.jspecify.annotations.NullMarked;
