/**
 * Support for tests, above all real servers of stores, each in a process of its own on loopback. One thread starts and stops a
 * server.
 */
package io.akkord.storage.internal.testkit;
