/** What stands in image files beside the pixels: formats, sizes, orientation, damage. */
@NullMarked
package io.akkord.image.internal.format;

import org.jspecify.annotations.NullMarked;
