/** Reads the open graphs of journals and exports for the replay check. For the command line and the testing API; one thread at a time. */
package io.akkord.persistence.check;
