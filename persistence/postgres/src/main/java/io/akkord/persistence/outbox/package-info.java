/**
 * The table of the starts and signals that applications have committed, for coordinators, backups and the command
 * line. The classes are immutable, and use the caller's connection.
 */
@NullMarked
package io.akkord.persistence.outbox;

import org.jspecify.annotations.NullMarked;
