/** Provides image segmentation by connected components, watershed and superpixels. */
@NullMarked
package io.akkord.image.segment;

import org.jspecify.annotations.NullMarked;
