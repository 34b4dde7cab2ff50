/** Tells the user of a collection or a store how to get a native library that does not load. Safe for use by several threads. */
@NullMarked
package io.akkord.storage.internal.natives;

import org.jspecify.annotations.NullMarked;
