package io.akkord.legacy.stream;

import io.akkord.api.GraphStatus;
import io.akkord.stream.internal.job.Pipeline;
import io.akkord.stream.internal.round.OldStreams;
import io.akkord.stream.internal.round.RecordedRound;
import io.akkord.stream.internal.round.Recovery;
import io.akkord.stream.internal.round.Series;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The service through which a program takes over a stream of release 0.2 or 0.3. */
public final class EarlierStreams implements OldStreams {

    @Override
    public Optional<Boolean> tryStart(Series series, List<GraphStatus> rounds, Supplier<Pipeline> program) {
        LegacyStream stream = new LegacyStream(series, rounds);
        return stream.progress().map(progress -> stream.tryStart(program.get(), progress));
    }

    @Override
    public Optional<Recovery> withoutState(Series series, List<GraphStatus> rounds, Supplier<Pipeline> program) {
        return new LegacyStream(series, rounds).withoutState(program.get());
    }

    @Override
    public Recovery afterDirectWrites(Recovery start, RecordedRound round) {
        return DirectRounds.after(start, round);
    }
}
