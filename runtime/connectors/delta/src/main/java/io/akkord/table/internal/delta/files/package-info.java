/** Names and lists the files of a Delta table. */
@NullMarked
package io.akkord.table.internal.delta.files;

import org.jspecify.annotations.NullMarked;
