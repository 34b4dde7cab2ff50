/**
 * OpenTelemetry spans for graphs and tasks. Putting this module on the class path turns them on, so programs import nothing from
 * here. Safe for use by several threads.
 */
@NullMarked
package io.akkord.opentelemetry;

import org.jspecify.annotations.NullMarked;
