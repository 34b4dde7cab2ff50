/** HDFS through Hadoop's own client, for Kerberos and name services. Found as a service, imported by nobody; any thread. */
package io.akkord.storage.hadoop;
