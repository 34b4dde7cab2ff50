/**
 * For runtimes: the temporary files behind blobs, when they are deleted, and how a file is made to stay. Safe for use by
 * several threads.
 */
package io.akkord.api.internal.scratch;
