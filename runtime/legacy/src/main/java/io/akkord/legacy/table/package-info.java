/** The operations that only the table graphs of earlier releases name. */
@NullMarked
package io.akkord.legacy.table;

import org.jspecify.annotations.NullMarked;
