/** What a kind of store must be able to do, and the local one. For this module and further stores; any thread. */
package io.akkord.storage.internal.store;
