/** Reads class files: what their methods use, and hashes of their instructions. An instance belongs to one thread at a time. */
@NullMarked
package io.akkord.execution.bytecode;

import org.jspecify.annotations.NullMarked;
