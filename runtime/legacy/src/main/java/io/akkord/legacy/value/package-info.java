/** Converts between the records of the libraries as earlier releases stored them and as they are today. */
@NullMarked
package io.akkord.legacy.value;

import org.jspecify.annotations.NullMarked;
