/** The table in which a PostgreSQL journal holds results and sent code, for coordinators and tools. Safe for use by several threads. */
@NullMarked
package io.akkord.persistence.results;

import org.jspecify.annotations.NullMarked;
