/** Real servers of stores, each in a process of its own on loopback. For tests; one thread starts and stops a server. */
package io.akkord.storage.testkit;
