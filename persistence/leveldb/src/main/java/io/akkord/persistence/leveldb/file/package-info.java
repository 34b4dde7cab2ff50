/**
 * LevelDB's files as bytes, after LevelDB's own description of its formats (doc/log_format.md, doc/table_format.md). The
 * Java engine reads and writes its files with these classes. Tools use them to say in which file and at which offset
 * something is wrong, which LevelDB itself does not tell. Nothing here changes a directory, and each object is for one
 * thread unless it is immutable.
 */
@NullMarked
package io.akkord.persistence.leveldb.file;

import org.jspecify.annotations.NullMarked;
