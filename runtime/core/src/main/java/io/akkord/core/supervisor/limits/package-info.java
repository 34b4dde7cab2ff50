/**
 * What a graph's supervisor does about named limits, which workers enforce: it keeps the mass of waiting tasks to itself, and fails those that
 * could wait for ever. For the scheduler and its thread.
 */
package io.akkord.core.supervisor.limits;
