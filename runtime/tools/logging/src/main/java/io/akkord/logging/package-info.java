/** How the launcher and its nodes log. Programs that have Akkord as a library do not get this, and log as they like. */
@NullMarked
package io.akkord.logging;

import org.jspecify.annotations.NullMarked;
