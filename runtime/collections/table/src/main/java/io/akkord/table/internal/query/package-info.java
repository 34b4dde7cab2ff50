/** Queries on the side of the client: has them planned, and makes tasks of plans. For the library only, from any thread. */
package io.akkord.table.internal.query;
