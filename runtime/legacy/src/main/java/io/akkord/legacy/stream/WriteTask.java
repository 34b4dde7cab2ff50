package io.akkord.legacy.stream;

import io.akkord.api.Operation5;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Intake;
import io.akkord.stream.internal.task.Commit;
import io.akkord.stream.internal.task.Outputs;
import io.akkord.stream.internal.task.Receipt;
import io.akkord.stream.internal.task.SinkCall;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Hands a batch to the sinks in a round of release 0.3, which has no outbox. In a round of 0.4 it only describes them. */
public record WriteTask(String stream, String mark, List<Outputs.Target> targets, Map<Integer, List<Integer>> operators)
        implements Operation5<BatchPlan, Intake, Commit, Delivery, Receipt, Receipt> {

    public Outputs outputs() {
        return new Outputs(stream, mark, targets, operators);
    }

    @Override
    public Receipt apply(BatchPlan plan, Intake intake, Commit commit, Delivery delivery, Receipt before)
            throws Exception {
        if (plan.isSkipped()) {
            return before;
        }
        Receipt computed = outputs().computed(plan, intake, commit, delivery.dropped());
        Map<String, Receipt.SinkState> sinks = new TreeMap<>();
        List<Receipt.Alarm> alarms = new ArrayList<>(computed.alarms());
        for (int i = 0; i < targets.size(); i++) {
            Outputs.Target target = targets.get(i);
            String name = target.output().name();
            List<?> records = i < delivery.records().size()
                    ? delivery.records().get(i)
                    : delivery.dropped().kept();
            StatefulSink.Context context = new StatefulSink.Context(
                    new BatchId(outputs().series() + name, plan.number()),
                    Instant.ofEpochMilli(plan.millis()),
                    target.watermark(intake, commit),
                    computed.isOver(),
                    "");
            try {
                SinkCall.write(target.output().sink(), context, before.sinks().get(name), records)
                        .ifPresent(kept -> {
                            sinks.put(name, kept);
                            target.alarmOf(kept).ifPresent(alarms::add);
                        });
            } catch (IOException e) {
                throw StreamLog.outage("its sink, with batch " + context.batch().token(), e);
            }
        }
        long written = delivery.records().stream().mapToLong(List::size).sum();
        return new Receipt(
                computed.batches(),
                before.counts().plus(computed.counts()).plus(new Receipt.Counts(written, 0, 0, 0, "")),
                sinks,
                alarms,
                Math.max(before.passed(), computed.passed()),
                computed.phase());
    }
}
