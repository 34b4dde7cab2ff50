/** Decodes single images at the scale that is needed, and draws on them. An instance is for one thread. */
@NullMarked
package io.akkord.image.internal;

import org.jspecify.annotations.NullMarked;
