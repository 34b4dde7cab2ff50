/**
 * The command line {@code akkord}: {@link io.akkord.cluster.cli.Main} names all commands. Standard output carries data only;
 * everything for people goes to standard error.
 */
@NullMarked
package io.akkord.cluster.cli;

import org.jspecify.annotations.NullMarked;
