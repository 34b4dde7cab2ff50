/** How commands speak: data, messages and their colours, progress, errors, exit codes. For commands of other modules, too. */
@NullMarked
package io.akkord.cluster.cli.output;

import org.jspecify.annotations.NullMarked;
