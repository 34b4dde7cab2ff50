/**
 * What commands are made of: options that several have, and how commands are put together. Those of other modules come in as
 * {@link io.akkord.cluster.cli.command.CommandContribution}s.
 */
@NullMarked
package io.akkord.cluster.cli.command;

import org.jspecify.annotations.NullMarked;
