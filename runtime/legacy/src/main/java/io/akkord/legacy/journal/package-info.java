/** Reads the events of earlier releases, and migrates their journals. */
@NullMarked
package io.akkord.legacy.journal;

import org.jspecify.annotations.NullMarked;
