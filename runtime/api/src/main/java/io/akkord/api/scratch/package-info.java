/** For runtimes: the temporary files behind blobs, and when they are deleted. Safe for use by several threads. */
package io.akkord.api.scratch;
