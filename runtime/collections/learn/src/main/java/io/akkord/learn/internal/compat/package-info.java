/**
 * The learning algorithms of release 0.2, which continue the trainings that it began. Stored graphs depend on their
 * behavior. Only {@code FormerLearners} uses this package, from any thread.
 */
@NullMarked
package io.akkord.learn.internal.compat;

import org.jspecify.annotations.NullMarked;
