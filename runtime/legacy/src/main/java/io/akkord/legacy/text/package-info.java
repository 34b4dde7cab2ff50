/** Reads text as earlier releases did, which guessed its encoding. */
@NullMarked
package io.akkord.legacy.text;

import org.jspecify.annotations.NullMarked;
