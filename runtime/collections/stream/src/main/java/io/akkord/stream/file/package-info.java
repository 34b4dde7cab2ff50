/**
 * Provides stream sources and sinks for text files, JSON files and whole files in directories and buckets. The public
 * types are thread-safe.
 */
@NullMarked
package io.akkord.stream.file;

import org.jspecify.annotations.NullMarked;
