/** Provides image descriptors: color histograms, histograms of oriented gradients, and ORB key points. */
@NullMarked
package io.akkord.image.feature;

import org.jspecify.annotations.NullMarked;
