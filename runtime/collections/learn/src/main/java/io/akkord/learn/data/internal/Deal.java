package io.akkord.learn.data.internal;

import io.akkord.api.Parts;
import io.akkord.learn.data.Examples;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Deals the rows of one partition into piles: in the random order of their class, one class after the other.
 */
public record Deal(Ranks ranks, int piles, long seed) {

    /** For workers. */
    public Parts<Examples> apply(Examples examples) {
        long[] first = new long[ranks.total().size()];
        for (int stratum = 1; stratum < first.length; stratum++) {
            first[stratum] = first[stratum - 1] + ranks.total().get(stratum - 1);
        }
        Ranks.Draw draw = ranks.new Draw(seed);
        List<IntStream.Builder> rows =
                Stream.generate(IntStream::builder).limit(piles).toList();
        for (int row = 0; row < examples.count(); row++) {
            int stratum = DataAccess.INSTANCE.stratum(examples, row);
            rows.get((int) ((first[stratum] + draw.next(stratum)) % piles)).add(row);
        }
        return Parts.of(
                rows.stream().map(pile -> examples.pick(pile.build().toArray())).toList());
    }
}
