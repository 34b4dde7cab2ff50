/**
 * The upgrade drill: a cluster under load is rolled from one build to another, back, and forward again. It knows both by their
 * launchers only. One thread.
 */
@NullMarked
package io.akkord.samples.upgrade;

import org.jspecify.annotations.NullMarked;
