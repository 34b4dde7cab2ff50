/** Reads graphs from journals, closed or still being written. For the commands and the pages; each class says by which threads. */
@NullMarked
package io.akkord.cluster.console.run;

import org.jspecify.annotations.NullMarked;
