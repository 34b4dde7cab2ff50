/** Timers and callbacks on threads of Akkord's own, which the application cannot hold up. */
package io.akkord.api.internal.concurrent;
