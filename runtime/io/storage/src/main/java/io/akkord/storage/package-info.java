/**
 * Provides access to files on local disks, in object stores, on HDFS and on the web. Start with
 * {@link io.akkord.storage.Storage}. Types are thread-safe unless they state otherwise.
 */
package io.akkord.storage;
