package io.akkord.core.allocation;

/** The permission to send a worker one task, or as many short tasks as a slot runs within the horizon. */
public record SlotGrant(long number, long worker, SlotShape shape) {}
