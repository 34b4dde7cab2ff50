/** Adapts connections to PostgreSQL to poolers and time limits, for the journal and its tools. One thread uses a connection at a time. */
@NullMarked
package io.akkord.persistence.connection;

import org.jspecify.annotations.NullMarked;
