/**
 * Provides k-means clustering, which groups similar rows without labels. Learners and models can be shared between
 * threads.
 */
@NullMarked
package io.akkord.learn.cluster;

import org.jspecify.annotations.NullMarked;
