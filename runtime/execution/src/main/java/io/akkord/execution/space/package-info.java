/** Measures the free space of disks, and keeps a little of it for cancellations. */
package io.akkord.execution.space;
