/** The permissions of the directories in which a node stores data. */
package io.akkord.cluster.data;
