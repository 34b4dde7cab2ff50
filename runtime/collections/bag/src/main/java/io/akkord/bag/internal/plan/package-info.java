/** From what a program has said of a bag to tasks, in the client. For this module; a planner belongs to one thread. */
package io.akkord.bag.internal.plan;
