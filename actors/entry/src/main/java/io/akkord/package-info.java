/** Provides the entry points for applications and their tests. Start with {@link io.akkord.Akkord}, which opens sessions. */
package io.akkord;
