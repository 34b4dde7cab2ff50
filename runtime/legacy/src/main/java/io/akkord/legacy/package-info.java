/** Opens the data of releases 0.1 to 0.4. No other module names these classes: each finds its part as a service. */
@NullMarked
package io.akkord.legacy;

import org.jspecify.annotations.NullMarked;
