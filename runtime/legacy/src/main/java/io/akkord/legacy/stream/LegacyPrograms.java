package io.akkord.legacy.stream;

import io.akkord.api.Operation;
import io.akkord.api.Portable;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.job.Pipeline;
import io.akkord.stream.internal.job.Settings;
import io.akkord.stream.internal.operator.FixedWindows;
import io.akkord.stream.internal.operator.KeyedOperator;
import io.akkord.stream.internal.operator.SessionWindows;
import io.akkord.stream.internal.operator.StateMapping;
import io.akkord.stream.internal.operator.TimeJoin;
import io.akkord.stream.internal.plan.Branch;
import io.akkord.stream.internal.plan.Decoders;
import io.akkord.stream.internal.plan.Head;
import io.akkord.stream.internal.plan.Rules;
import io.akkord.stream.internal.plan.TimeRules;
import io.akkord.stream.internal.state.DeclaredTypes;
import io.akkord.stream.value.StreamException;
import java.util.List;
import java.util.function.UnaryOperator;

/** Translates between pipelines and the programs of release 0.2. */
public final class LegacyPrograms {

    /** What all streams up to release 0.4 do, beside {@code acceptingRepeatedFiles()}:
     * {@code droppingLate().acceptingDisorder().trustingClocks().usingWatermarks()}. */
    public static final TimeRules TIME_RULES = new TimeRules(TimeRules.Late.DROPPED, true, true, true);

    private LegacyPrograms() {}

    static Pipeline toPipeline(Program program) {
        List<Branch> branches = program.branches().stream()
                .map(branch -> translate(branch, LegacyPrograms::upgrade))
                .toList();
        return new Pipeline(
                List.of(new Pipeline.Target(new Job.Output("", program.sink()), branches)),
                Settings.of(program.rules(), TIME_RULES));
    }

    /** Translates the operations that lead to the main sink. */
    static Program toProgram(Pipeline pipeline, int parallelism) {
        if (pipeline.targets().size() > 1) {
            throw tooNew("several sinks");
        }
        Pipeline.Target main = pipeline.targets().get(0);
        Rules rules = pipeline.settings().rules();
        boolean acceptsLosses = pipeline.settings().acceptsLosses();
        return new Program(
                main.branches().stream()
                        .map(branch -> translate(branch, head -> downgrade(head, acceptsLosses)))
                        .toList(),
                main.output().sink(),
                new Rules(
                        parallelism,
                        rules.everyMillis(),
                        rules.latenessMillis(),
                        rules.idleMillis(),
                        rules.aheadMillis(),
                        rules.ends(),
                        rules.skipsPoison(),
                        rules.aside()));
    }

    static StreamException tooNew(String feature) {
        return new StreamException("it still has the format of release 0.2, and so cannot have " + feature
                + "; start it once with its former program, which converts it");
    }

    private static Branch translate(Branch branch, UnaryOperator<Head> heads) {
        return new Branch(heads.apply(branch.head()), branch.steps());
    }

    private static List<Head.Input> translate(List<Head.Input> inputs, UnaryOperator<Head> heads) {
        return inputs.stream()
                .map(input ->
                        new Head.Input(translate(input.branch(), heads), input.side(), input.key(), input.value()))
                .toList();
    }

    private static Head upgrade(Head head) {
        return head instanceof KeyedHead keyed
                ? new Head.Operate(
                        translate(keyed.inputs(), LegacyPrograms::upgrade),
                        upgrade(keyed.operator()),
                        "",
                        DeclaredTypes.NONE)
                : head;
    }

    private static KeyedOperator upgrade(Operator operator) {
        if (operator instanceof Windowing windows) {
            return windows.slideMillis() == 0
                    ? new SessionWindows(windows.sizeMillis(), windows.reduce())
                    : new FixedWindows(windows.sizeMillis(), windows.slideMillis(), windows.reduce());
        }
        if (operator instanceof Running running) {
            return new StateMapping(running.expiryMillis(), true, running.reduce());
        }
        return operator instanceof Stateful stateful
                ? new StateMapping(stateful.expiryMillis(), false, retyped(stateful.function()))
                : new TimeJoin(((IntervalJoin) operator).withinMillis(), 0);
    }

    private static Head downgrade(Head head, boolean acceptsLosses) {
        if (head instanceof Head.Operate keyed) {
            return new KeyedHead(
                    translate(keyed.inputs(), input -> downgrade(input, acceptsLosses)), downgrade(keyed.operator()));
        }
        Head.Read read = (Head.Read) head;
        if (read.decoder() instanceof Decoders.Whole) {
            throw tooNew("a decoder of whole records");
        }
        return acceptsLosses ? new Head.Read(new LossySource(read.source()), read.decoder(), read.time()) : read;
    }

    private static Operator downgrade(KeyedOperator operator) {
        if (operator instanceof FixedWindows windows) {
            return new Windowing(windows.sizeMillis(), windows.slideMillis(), windows.reduce());
        }
        if (operator instanceof SessionWindows sessions) {
            return new Windowing(sessions.gapMillis(), 0, sessions.reduce());
        }
        if (operator instanceof StateMapping mapping) {
            return mapping.reduces()
                    ? new Running(mapping.expiryMillis(), mapping.function())
                    : new Stateful(mapping.expiryMillis(), retyped(mapping.function()));
        }
        if (operator instanceof TimeJoin join && join.outerSides() == 0) {
            return new IntervalJoin(join.withinMillis());
        }
        throw tooNew("an operator or an option that came later (" + operator.shape() + ")");
    }

    @SuppressWarnings("unchecked") // only the type arguments differ
    private static <F extends Operation> Portable<F> retyped(Portable<?> function) {
        return (Portable<F>) function;
    }
}
