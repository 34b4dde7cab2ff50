package io.akkord.learn.onnx.internal.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** An operator in a graph. The numbers of fields are those of {@code onnx.proto}. Immutable. */
public final class OnnxNode {
    static final int INPUT = 1;
    static final int OUTPUT = 2;
    static final int OPERATOR = 4;
    static final int ATTRIBUTE = 5;

    private final EncodedMessage node;

    OnnxNode(EncodedMessage node) {
        this.node = node;
    }

    public String name() {
        return node.first(3).text();
    }

    public String operator() {
        return node.first(OPERATOR).text();
    }

    /** Returns the name of an argument, which is empty if the node does not have it. */
    public String input(int index) {
        return node.texts(INPUT).stream().skip(index).findFirst().orElse("");
    }

    /** Returns its arguments, followed by the tensors that its branches or its loop body use. */
    public List<String> inputs() {
        List<String> all = new ArrayList<>(node.texts(INPUT));
        if (Set.of("If", "Loop", "Scan", "SequenceMap").contains(operator())) {
            node.all(ATTRIBUTE)
                    .flatMap(attribute -> attribute.first(6).all(OnnxFile.NODE))
                    .forEach(inner -> all.addAll(new OnnxNode(inner).inputs()));
        }
        return all;
    }

    public List<String> outputs() {
        return node.texts(OUTPUT);
    }

    /** Returns the value or the values of an attribute; none if it is absent. */
    public LongStream integers(String attribute) {
        return values(attribute, 3, 8).flatMapToLong(EncodedMessage::varints);
    }

    public DoubleStream floats(String attribute) {
        return values(attribute, 2, 7).flatMapToDouble(EncodedMessage::floats);
    }

    /** Returns the strings or the integers of an attribute as texts. */
    public List<String> texts(String attribute) {
        return Stream.concat(
                        values(attribute, 4, 9).map(EncodedMessage::text),
                        integers(attribute).mapToObj(Long::toString))
                .toList();
    }

    Optional<EncodedMessage> attribute(String name) {
        return node.all(ATTRIBUTE)
                .filter(each -> each.first(1).text().equals(name))
                .findFirst();
    }

    private Stream<EncodedMessage> values(String name, int single, int repeated) {
        return attribute(name)
                .map(EncodedMessage::fields)
                .orElseGet(Stream::empty)
                .filter(field -> field.number() == single || field.number() == repeated)
                .map(EncodedMessage.Field::content);
    }
}
