/**
 * Processes collections of images with filtering, segmentation and feature extraction. Each image is one task, so a
 * pipeline is journaled and resumed like any other graph.
 *
 * <p>Start with {@link io.akkord.image.Images}, or with {@link io.akkord.image.LargeImages} for images that exceed one
 * task's memory. Pipelines are lazy, immutable and thread-safe. The implementation uses OpenCV.
 */
@NullMarked
package io.akkord.image;

import org.jspecify.annotations.NullMarked;
