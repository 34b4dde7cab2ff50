package io.akkord.legacy.learn;

import io.akkord.learn.data.Dataset;
import io.akkord.learn.internal.fitting.DatasetShards;

/** How release 0.2 divided a dataset. */
final class Piles {

    private Piles() {}

    static int count(Dataset data, long bytes) {
        return Math.toIntExact(Math.min(data.count(), DatasetShards.needed(DatasetShards.denseBytes(data), bytes)));
    }

    static int count(Dataset data, long bytes, int parts, String partsName) {
        int piles = count(data, bytes);
        DatasetShards.requireParts(piles, bytes, parts, partsName);
        return piles;
    }
}
