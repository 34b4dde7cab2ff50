/** Reads tree models from the files of other tools. Any thread may call it. */
@NullMarked
package io.akkord.learn.tree.internal;

import org.jspecify.annotations.NullMarked;
