package io.akkord.storage.internal.testkit;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Formats the storage of a broker unless that was done, and runs it. Kafka is only on the class path of this process. */
public final class KafkaNode {

    private static final String CLUSTER = "AkkordTestsAkkordTestQ";

    private KafkaNode() {}

    /** @param arguments the file of its settings */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        String[] format = {"format", "--ignore-formatted", "--cluster-id", CLUSTER, "--config", arguments[0]};
        Class.forName("kafka.tools.StorageTool")
                .getMethod("execute", String[].class, PrintStream.class)
                .invoke(null, format, new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, (Object) arguments);
    }
}
