/** What works on pixels: OpenCV, the JDK in its place, and what is written here for both. */
@NullMarked
package io.akkord.image.internal.kernel;

import org.jspecify.annotations.NullMarked;
