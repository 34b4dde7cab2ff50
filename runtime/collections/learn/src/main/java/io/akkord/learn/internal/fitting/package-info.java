/** What several learners share: checks of settings, piles, moments, interrupts. For the learners only; for any thread. */
@NullMarked
package io.akkord.learn.internal.fitting;

import org.jspecify.annotations.NullMarked;
