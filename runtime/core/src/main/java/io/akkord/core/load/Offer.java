package io.akkord.core.load;

/** A free slot that counts as taken until the graph to which it is offered gives the offer back. */
public record Offer(WorkerLoad worker, Requirement requirement) {}
