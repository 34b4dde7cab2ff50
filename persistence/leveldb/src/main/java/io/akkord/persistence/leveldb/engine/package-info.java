/**
 * An engine in plain Java for LevelDB's files, for machines on which the native library does not load. The journal and its
 * tools use {@link io.akkord.persistence.leveldb.engine.JavaLevelDb}, which is safe for any thread.
 *
 * <p>It is a log-structured merge tree, as LevelDB's doc/impl.md describes it. A write goes to the log and to a sorted set
 * in memory. A full set becomes a table of level 0, and a full level is merged into the next one. Three rules make it safe
 * against a loss of power:
 *
 * <ol>
 *   <li>A log's directory entry, and all earlier logs, are durable before anything is written to it.
 *   <li>A manifest is written once, and {@code CURRENT} names it only when it and all its tables are durable.
 *   <li>A file is deleted only when a durable {@code CURRENT} no longer leads to it.
 * </ol>
 *
 * <p>Locks are taken in this order: the writer's, that of the maintenance, and then one of the contents or the readers.
 */
@NullMarked
package io.akkord.persistence.leveldb.engine;

import org.jspecify.annotations.NullMarked;
