package io.akkord.legacy.stream;

import io.akkord.api.Operation4;
import io.akkord.api.Parts;
import io.akkord.stream.value.SetAside;
import java.util.List;
import java.util.Map;

/** Takes one lane of an operator over a batch. The watermark is the recorded one, so a window is of the same batch whatever code reads again. */
public record Keying(Operator operator, Outlet outlet)
        implements Operation4<KeyedState, List<KeyedState>, Batch, List<Map<?, ?>>, Parts<Object>> {

    @Override
    public Parts<Object> apply(KeyedState state, List<KeyedState> sent, Batch batch, List<Map<?, ?>> tables)
            throws Exception {
        RecordPipeline passage = new RecordPipeline(outlet, tables);
        return passage.result(state.after(sent, batch.closes(), operator.open(), key -> new OfKey(key, passage)));
    }

    private record OfKey(Object key, RecordPipeline passage) implements Operator.Output {
        @Override
        public void emit(long time, Object record) throws Exception {
            passage.pass(time, Cell.own(record), origin(record));
        }

        @Override
        public void failed(Object record, Exception failure) {
            passage.poison(origin(record), failure);
        }

        private RecordPipeline.Origin origin(Object record) {
            return (kind, reason) -> new SetAside(kind, "key " + key, -1, RecordPipeline.text(record), reason);
        }
    }
}
