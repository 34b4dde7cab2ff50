package io.akkord.learn.vision;

/**
 * Names a class or an entry of a {@link Gallery}, with how well an image matches it.
 *
 * @param name the name of the class or the entry
 * @param score the probability of the class, or the cosine similarity to the entry
 */
public record Label(String name, double score) {}
