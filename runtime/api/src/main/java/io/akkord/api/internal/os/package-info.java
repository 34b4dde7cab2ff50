/**
 * Holds what differs between Linux, macOS and Windows: paths, file names, open files, permissions and processes. It is not
 * public API. All classes are safe for use by several threads.
 */
package io.akkord.api.internal.os;
