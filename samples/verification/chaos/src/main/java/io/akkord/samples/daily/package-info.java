/** A drill in which several programs keep one Delta Lake table up to date. Each writer and the reader have a thread and a session. */
package io.akkord.samples.daily;
