package io.akkord.samples.streams;

import io.akkord.api.Session;
import io.akkord.samples.clicks.Click;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * The clicks of a day, as a source that gets them in a shorter time of the session's clock. Each follows from the seed and its number.
 * Half way a further partition comes, and now and then the source is away.
 */
record Day(long seed, long clicks, long beginMillis, long lengthMillis) implements Source {

    static final int USERS = 50;
    static final Duration WINDOW = Duration.ofMinutes(1);
    static final Duration DISORDER = Duration.ofSeconds(20);
    static final Duration DAY = Duration.ofDays(1);

    private static final int PARTITIONS = 3;
    private static final int BATCH = 500;
    private static final int ONE_ODD_IN = 1_000;
    private static final long AWAY_MILLIS = 3_000;

    /** The first click of a partition cannot be known to be late, nor can one that follows only odd ones. */
    private static final int FIRST_ORDINARY = 10;

    enum Kind {
        ORDINARY,
        LATE,
        OF_A_CLOCK_THAT_JUMPED,
        GARBLED
    }

    record Drawn(Kind kind, int user, Click click) {}

    Instant midnight() {
        return Instant.ofEpochMilli(beginMillis).minus(DAY);
    }

    /** The last partition has the second half of the day only. */
    private long skipped(int partition) {
        return partition == PARTITIONS - 1 ? rows() / 2 : 0;
    }

    private long rows() {
        return clicks * 2 / (2 * PARTITIONS - 1);
    }

    private Drawn draw(int partition, long offset) {
        long row = skipped(partition) + offset;
        SplittableRandom random = new SplittableRandom(Objects.hash(seed, partition) * (1L << 32) + row);
        int odd = random.nextInt(ONE_ODD_IN);
        Kind kind = odd < Kind.values().length && offset >= FIRST_ORDINARY ? Kind.values()[odd] : Kind.ORDINARY;
        Instant time = midnight().plusMillis(DAY.toMillis() * row / rows() + random.nextLong(DISORDER.toMillis()));
        Duration shift = switch (kind) {
            case LATE -> Duration.ofHours(-2);
            case OF_A_CLOCK_THAT_JUMPED -> Duration.ofDays(400);
            default -> Duration.ZERO;
        };
        int user = random.nextInt(USERS);
        return new Drawn(kind, user, new Click(Integer.toString(user), time.plus(shift), random.nextInt(1_000)));
    }

    void forEach(Consumer<Drawn> each) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            for (long offset = 0; offset < rows() - skipped(partition); offset++) {
                each.accept(draw(partition, offset));
            }
        }
    }

    @Override
    public String name() {
        return "a day";
    }

    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
        long row = rows() * Math.min(lengthMillis, requireThere() - beginMillis) / lengthMillis;
        List<Range> ranges = new ArrayList<>();
        for (int partition = 0; partition < PARTITIONS && row >= skipped(partition); partition++) {
            String split = Integer.toString(partition);
            long from = last.containsKey(split) ? last.get(split).to() : 0;
            long end = row - skipped(partition);
            ranges.add(new Range(split, from, Math.min(end, from + BATCH), end, ""));
        }
        return ranges;
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        requireThere();
        for (long offset = range.from(); offset < range.to(); offset++) {
            Drawn drawn = draw(Integer.parseInt(range.split()), offset);
            each.accept(
                    offset,
                    drawn.click()
                            .json()
                            .substring(drawn.kind() == Kind.GARBLED ? 1 : 0)
                            .getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Gives the time. */
    private long requireThere() throws IOException {
        long now = Session.current().now().toEpochMilli();
        if (new SplittableRandom(seed + now / AWAY_MILLIS).nextInt(20) == 0) {
            throw new IOException("the source is away");
        }
        return now;
    }
}
