/**
 * Applies pretrained networks to images, to classify them, detect objects, segment them or compute embeddings.
 *
 * <p>An {@link io.akkord.learn.vision.ImageModel} combines a network with its preprocessing and a
 * {@link io.akkord.learn.vision.Decoder} for its outputs. All types are immutable and thread-safe.
 */
@NullMarked
package io.akkord.learn.vision;

import org.jspecify.annotations.NullMarked;
