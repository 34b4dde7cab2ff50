/** The drill of a stream from MQTT to PostgreSQL and Delta Lake. Its classes are for one thread unless they say otherwise. */
@NullMarked
package io.akkord.samples.sensors;

import org.jspecify.annotations.NullMarked;
