/** Finds out when PostgreSQL may lose or may have lost commits, for coordinators and tools. Safe for use by several threads. */
@NullMarked
package io.akkord.persistence.timeline;

import org.jspecify.annotations.NullMarked;
