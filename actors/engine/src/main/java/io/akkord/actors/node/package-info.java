/** What all actors of a node share: its settings, its room on disk, its port for large results. */
@NullMarked
package io.akkord.actors.node;

import org.jspecify.annotations.NullMarked;
