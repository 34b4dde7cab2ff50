/** HDFS, and its client by WebHDFS. For this module and further clients; any thread. */
package io.akkord.storage.internal.hdfs;
