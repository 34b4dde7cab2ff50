/** What clients from outside pass before a node answers them: names, rights, quotas and the audit trail. For the node's start. */
@NullMarked
package io.akkord.actors.guard;

import org.jspecify.annotations.NullMarked;
