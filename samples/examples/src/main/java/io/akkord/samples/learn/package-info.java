/** Learning on public data that comes with the samples. */
@NullMarked
package io.akkord.samples.learn;

import org.jspecify.annotations.NullMarked;
