/**
 * The command {@code akkord run endurance}, which runs every kind of job on one cluster for a long time, under the faults of the
 * chaos suite. Each client is a {@code Routine} with a thread of its own, and only the main thread starts and kills nodes.
 */
@NullMarked
package io.akkord.samples.endurance;

import org.jspecify.annotations.NullMarked;
