/** Defines in-memory images, processing steps and the exception that reports image failures. */
@NullMarked
package io.akkord.image.raster;

import org.jspecify.annotations.NullMarked;
