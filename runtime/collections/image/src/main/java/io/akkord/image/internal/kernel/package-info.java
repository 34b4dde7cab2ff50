/** What works on pixels: OpenCV, and Java code for the files and steps that it lacks. */
@NullMarked
package io.akkord.image.internal.kernel;

import org.jspecify.annotations.NullMarked;
