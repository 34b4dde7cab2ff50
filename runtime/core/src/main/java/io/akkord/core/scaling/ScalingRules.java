package io.akkord.core.scaling;

import java.time.Duration;

/**
 * The bounds within which a pool of workers grows and shrinks.
 *
 * @param minimum workers that are kept without work, at most the maximum
 * @param maximum workers at a time, those that come and those that leave included
 * @param together workers that are on their way at a time
 * @param idle for how long a worker was not needed before it leaves
 * @param startTimeout for how long a process may run without being registered
 */
public record ScalingRules(int minimum, int maximum, int together, Duration idle, Duration startTimeout) {}
