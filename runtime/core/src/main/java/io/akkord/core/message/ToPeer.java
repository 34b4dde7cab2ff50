package io.akkord.core.message;

/**
 * What workers tell each other about results of one graph.
 *
 * <p>The place of a message among the permitted ones is its number in a frame, so only append.
 */
public sealed interface ToPeer permits ToPeer.Subscribe, ToPeer.Push, ToPeer.Notice {

    String graph();

    /** The tasks whose results are meant. A negative last entry is no task, but the stamp of their holder. */
    int[] tasks();

    /** The sender needs these results as soon as they are there; harmless when repeated. */
    record Subscribe(String graph, int[] tasks) implements ToPeer {}

    /** Small results, the encoded values one after the other. */
    record Push(String graph, int[] tasks, int[] lengths, byte[] values) implements ToPeer {}

    /** Results that are too large to push are there to be fetched from the transfer server. */
    record Notice(String graph, int[] tasks, long[] sizes) implements ToPeer {}
}
