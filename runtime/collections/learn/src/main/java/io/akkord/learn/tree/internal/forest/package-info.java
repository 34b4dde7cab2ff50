/** Grows the trees of a random forest with exact splits. Only the forest uses it. Threads share the ranked rows and nothing else. */
@NullMarked
package io.akkord.learn.tree.internal.forest;

import org.jspecify.annotations.NullMarked;
