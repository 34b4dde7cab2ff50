/**
 * Lets the collections and the runtime of one worker share its memory and its disk. It is not public API. All classes are safe for use
 * by several threads.
 */
package io.akkord.api.internal.memory;
