/**
 * Provides a stream source for the topics of an MQTT 5 broker. The public type is thread-safe.
 */
@NullMarked
package io.akkord.stream.mqtt;

import org.jspecify.annotations.NullMarked;
