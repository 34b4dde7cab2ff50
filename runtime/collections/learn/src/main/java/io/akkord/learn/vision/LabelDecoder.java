package io.akkord.learn.vision;

import io.akkord.learn.data.Tensor;
import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.schema.Column;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/** Finds the most probable classes. Of equal ones, the first comes first. */
record LabelDecoder(int count) implements Decoder<List<Label>> {

    private static final String KIND = "a classifier";

    LabelDecoder {
        Require.atLeast("the number of labels", count, 1);
    }

    @Override
    public List<Label> decode(NetworkOutput output) {
        String name = output.onlyName(KIND);
        Tensor tensor = output.tensor(name);
        if (!tensor.type().isFloating()
                || tensor.shape().stream().filter(length -> length != 1).count() != 1) {
            throw output.refusal(KIND, "one floating-point score for each of two or more classes");
        }
        float[] given = output.areLogits(name) ? output.finite(name) : output.probabilities(name);
        double[] scores =
                IntStream.range(0, given.length).mapToDouble(i -> given[i]).toArray();
        if (output.areLogits(name)) {
            Logits.softmax(scores);
        }
        List<String> classes = output.classes(scores.length);
        return best(scores, count).stream()
                .map(index -> new Label(classes.get(index), scores[index]))
                .toList();
    }

    /** Returns the positions of the highest scores, in descending order of the scores. */
    static List<Integer> best(double[] scores, int count) {
        Comparator<Integer> worseFirst =
                Comparator.<Integer>comparingDouble(index -> scores[index]).thenComparing(Comparator.reverseOrder());
        PriorityQueue<Integer> best = new PriorityQueue<>(worseFirst);
        for (int index = 0; index < scores.length; index++) {
            if (best.size() < count) {
                best.add(index);
            } else if (scores[index] > scores[best.element()]) {
                best.remove();
                best.add(index);
            }
        }
        return best.stream().sorted(worseFirst.reversed()).toList();
    }

    @Override
    public Column column() {
        return new Column("labels", TypeInference.of(Label[].class, List.of()).toString());
    }
}
