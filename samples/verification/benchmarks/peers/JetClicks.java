//DEPS com.hazelcast:hazelcast:5.6.0
//DEPS com.hazelcast.jet:hazelcast-jet-kafka:5.6.0
//DEPS com.fasterxml.jackson.core:jackson-databind:2.19.2
//DEPS org.slf4j:slf4j-api:1.7.36

import static com.hazelcast.jet.aggregate.AggregateOperations.allOf;
import static com.hazelcast.jet.aggregate.AggregateOperations.counting;
import static com.hazelcast.jet.aggregate.AggregateOperations.summingLong;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.jet.config.JobConfig;
import com.hazelcast.jet.config.ProcessingGuarantee;
import com.hazelcast.jet.kafka.KafkaSinks;
import com.hazelcast.jet.kafka.KafkaSources;
import com.hazelcast.jet.pipeline.Pipeline;
import com.hazelcast.jet.pipeline.StreamSourceStage;
import com.hazelcast.jet.pipeline.StreamStage;
import com.hazelcast.jet.pipeline.WindowDefinition;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The jobs of {@code akkord bench stream} on one member of Hazelcast Jet, with a snapshot every second, which stays in memory. */
public final class JetClicks {

    private static final ObjectMapper JSON = new ObjectMapper();

    public record Click(String user, String time, long cents) {}

    private record Timed(Click click, long millis) {}

    /** @param arguments the job, the broker, and the two topics */
    public static void main(String[] arguments) throws IOException {
        Pipeline pipeline = Pipeline.create();
        StreamSourceStage<Timed> clicks = pipeline.readFrom(KafkaSources.<byte[], byte[], Timed>kafka(
                settings(arguments[1], "deserializer", ByteArrayDeserializer.class), each -> read(each.value()), arguments[2]));
        (arguments[0].equals("SUMS") ? sums(clicks) : cheap(clicks))
                .writeTo(KafkaSinks.kafka(settings(arguments[1], "serializer", StringSerializer.class), arguments[3]));
        JobConfig job = new JobConfig().setProcessingGuarantee(ProcessingGuarantee.EXACTLY_ONCE).setSnapshotIntervalMillis(1_000);
        Hazelcast.newHazelcastInstance(onLoopback()).getJet().newJob(pipeline, job).getFuture()
                .whenComplete((none, failure) -> Runtime.getRuntime().halt(1));
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }

    private static Timed read(byte[] json) throws IOException {
        Click click = JSON.readValue(json, Click.class);
        return new Timed(click, Instant.parse(click.time()).toEpochMilli());
    }

    private static StreamStage<Map.Entry<String, String>> sums(StreamSourceStage<Timed> clicks) {
        return clicks.withTimestamps(Timed::millis, 300)
                .groupingKey(each -> each.click().user())
                .window(WindowDefinition.tumbling(1_000))
                .aggregate(allOf(counting(), summingLong((Timed each) -> each.click().cents())))
                .map(sum -> Map.entry(sum.key(), JSON.writeValueAsString(Map.of(
                        "key", sum.key(),
                        "start", Instant.ofEpochMilli(sum.start()).toString(),
                        "end", Instant.ofEpochMilli(sum.end()).toString(),
                        "count", sum.result().f0(),
                        "value", sum.result().f1()))));
    }

    private static StreamStage<Map.Entry<String, String>> cheap(StreamSourceStage<Timed> clicks) {
        return clicks.withoutTimestamps()
                .filter(each -> each.click().cents() < 10)
                .map(each -> Map.entry(each.click().user(), JSON.writeValueAsString(each.click())));
    }

    private static Properties settings(String servers, String role, Class<?> codec) {
        Properties settings = new Properties();
        settings.putAll(Map.of(
                "bootstrap.servers", servers,
                "auto.offset.reset", "earliest",
                "isolation.level", "read_committed",
                "key." + role, codec.getName(),
                "value." + role, codec.getName()));
        return settings;
    }

    private static Config onLoopback() {
        Config config = new Config()
                .setClassLoader(JetClicks.class.getClassLoader())
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false");
        config.getJetConfig().setEnabled(true);
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
        return config;
    }
}
