package io.akkord.stream.kafka;

import io.akkord.api.internal.Surroundings;
import io.akkord.stream.internal.client.Clients;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Asks the brokers about a topic. Unlike a consumer, it never answers from metadata that is minutes old. */
record TopicAdmin(Brokers brokers, String topic, Admin admin) {

    private static final Duration CREATION = Duration.ofSeconds(2);

    /** @param id is empty if the brokers give topics no ids */
    record Description(String id, List<Integer> partitions) {}

    /** Lends a client, and translates the exceptions that any Kafka client throws meanwhile. */
    static <T, E extends Exception> T use(Brokers brokers, String topic, Clients.Use<TopicAdmin, T, E> use)
            throws E, IOException {
        try {
            return Clients.<Admin, T, E>use(
                    List.of(brokers, Admin.class),
                    () -> brokers.client(Map.of(), Map.of(), Admin::create),
                    admin -> use.with(new TopicAdmin(brokers, topic, admin)));
        } catch (KafkaException e) {
            throw brokers.trouble(topic, e);
        }
    }

    /** @param expectedId may be empty. Asking by id takes one request, and asking by name takes two */
    Optional<Description> describe(String expectedId) throws IOException {
        if (!expectedId.isEmpty()) {
            try {
                return first(
                        await(admin.describeTopics(TopicCollection.ofTopicIds(List.of(Uuid.fromString(expectedId))))
                                .allTopicIds()));
            } catch (TimeoutException e) {
                throw e;
            } catch (ApiException e) {
                // The topic was deleted, or the brokers cannot look up ids.
            }
        }
        try {
            return first(await(admin.describeTopics(List.of(topic)).allTopicNames()));
        } catch (UnknownTopicOrPartitionException e) {
            return Optional.empty();
        }
    }

    /** A topic that existed is waited for, because a broker that is starting may not know it yet. */
    Description describeKnown(String expectedId) throws IOException {
        return describe(expectedId)
                .orElseThrow(() -> new IOException(brokers.label() + " no longer has the topic " + topic
                        + "; if it was deleted, create it again"));
    }

    /** Gives all brokers the time to learn of a topic that was just created. */
    Description awaitCreation() throws IOException, InterruptedException {
        Optional<Description> found = describe("");
        for (int tenths = 0; found.isEmpty() && tenths < 10; tenths++) {
            Surroundings.sleep(CREATION.dividedBy(10));
            found = describe("");
        }
        return found.orElseThrow(() -> brokers.missing(topic));
    }

    private static Optional<Description> first(Map<?, TopicDescription> answer) {
        return answer.values().stream()
                .findFirst()
                .map(found -> new Description(
                        found.topicId() == null || found.topicId().equals(Uuid.ZERO_UUID)
                                ? ""
                                : found.topicId().toString(),
                        IntStream.range(0, found.partitions().size()).boxed().toList()));
    }

    /** The answers for several partitions. */
    record Offsets(String topic, Map<TopicPartition, ListOffsetsResultInfo> answers) {
        List<Integer> partitions() {
            return answers.keySet().stream()
                    .map(TopicPartition::partition)
                    .sorted()
                    .toList();
        }

        long of(int partition) {
            return answer(partition).offset();
        }

        int epoch(int partition) {
            return answer(partition).leaderEpoch().orElse(-1);
        }

        private ListOffsetsResultInfo answer(int partition) {
            return Objects.requireNonNull(answers.get(new TopicPartition(topic, partition)));
        }
    }

    Offsets earliest(List<Integer> partitions) throws IOException {
        return offsets(partitions, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
    }

    /** The high watermarks, which include open transactions. */
    Offsets ends(List<Integer> partitions) throws IOException {
        return offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
    }

    /** @param epoch a leader epoch in which the partition had reached the offset, or -1 */
    record Mark(String topicId, int partition, long offset, int epoch) {}

    /** Returns the offset of a mark, or the lower one at which its partition was truncated, even if it has grown since. */
    long intactEnd(Mark mark, Offsets ends) throws IOException {
        long end = Math.min(mark.offset, ends.of(mark.partition));
        return end <= 0 || mark.epoch < 0 || ends.epoch(mark.partition) <= mark.epoch
                ? end
                : Fetcher.use(this, mark.topicId, 1, fetcher -> fetcher.validate(mark.partition, end, mark.epoch));
    }

    /** The offsets before which no transaction is open. */
    Offsets stableEnds(List<Integer> partitions) throws IOException {
        return offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
    }

    /** The first offsets with this timestamp or a later one, or -1 where there is none. */
    Offsets at(Instant time, List<Integer> partitions) throws IOException {
        return time.isAfter(Instant.EPOCH)
                ? offsets(partitions, OffsetSpec.forTimestamp(time.toEpochMilli()), IsolationLevel.READ_UNCOMMITTED)
                : earliest(partitions);
    }

    private Offsets offsets(List<Integer> partitions, OffsetSpec which, IsolationLevel level) throws IOException {
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        partitions.forEach(each -> asked.put(new TopicPartition(topic, each), which));
        return new Offsets(
                topic,
                asked.isEmpty()
                        ? Map.of()
                        : await(admin.listOffsets(asked, new ListOffsetsOptions(level))
                                .all()));
    }

    boolean mayBeCompacted() throws IOException {
        return settings().getOrDefault("cleanup.policy", "compact").contains("compact");
    }

    /** The settings of the topic, or none if the brokers do not reveal them. */
    Map<String, String> settings() throws IOException {
        return settings(new ConfigResource(ConfigResource.Type.TOPIC, topic));
    }

    /** How long the brokers keep the offsets of a group, if they reveal that. */
    Optional<Duration> offsetsRetention() throws IOException {
        String broker = await(admin.describeCluster().nodes()).stream()
                .findFirst()
                .orElseThrow(() -> new IOException(brokers.label() + " has no broker that is ready"))
                .idString();
        return Optional.ofNullable(settings(new ConfigResource(ConfigResource.Type.BROKER, broker))
                        .get("offsets.retention.minutes"))
                .map(minutes -> Duration.ofMinutes(Long.parseLong(minutes)));
    }

    private Map<String, String> settings(ConfigResource owner) throws IOException {
        try {
            return await(admin.describeConfigs(List.of(owner)).all()).values().stream()
                    .flatMap(settings -> settings.entries().stream())
                    .filter(entry -> entry.value() != null)
                    .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
        } catch (RetriableException e) {
            throw e;
        } catch (ApiException refused) {
            return Map.of();
        }
    }

    static <T> T await(KafkaFuture<T> answer) throws IOException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException own ? own : new KafkaException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
