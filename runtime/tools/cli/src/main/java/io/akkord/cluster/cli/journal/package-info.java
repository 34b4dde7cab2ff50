/** The commands that read and mend journals, without a cluster. */
@NullMarked
package io.akkord.cluster.cli.journal;

import org.jspecify.annotations.NullMarked;
