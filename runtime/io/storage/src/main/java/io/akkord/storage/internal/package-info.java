/** Lists files, and commits the output directories of the collections. Each class says how threads may share it. */
@NullMarked
package io.akkord.storage.internal;

import org.jspecify.annotations.NullMarked;
