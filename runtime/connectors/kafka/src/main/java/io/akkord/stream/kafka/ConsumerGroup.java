package io.akkord.stream.kafka;

import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnstableOffsetCommitException;

/** The offsets that a consumer group has for a topic. A stream never becomes a member of the group. */
record ConsumerGroup(TopicAdmin admin, String name) {

    /** The round of a stream waits for the report, which is only for monitoring. */
    private static final Duration REPORT_PATIENCE = Duration.ofSeconds(5);

    /** Stores where the stream continues. The brokers refuse that while the group has members. */
    void report(Map<String, Range> last) throws IOException {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        SplitName.latest(last).forEach((partition, range) -> {
            if (!range.memo().equals(RangeMemo.CLOSED)) {
                offsets.put(new TopicPartition(admin.topic(), partition), new OffsetAndMetadata(range.to()));
            }
        });
        if (offsets.isEmpty()) {
            return;
        }
        try {
            TopicAdmin.await(admin.admin()
                    .alterConsumerGroupOffsets(name, offsets, new AlterConsumerGroupOffsetsOptions().timeoutMs((int)
                                    REPORT_PATIENCE.toMillis()))
                    .all());
        } catch (UnknownMemberIdException e) {
            throw new IOException(
                    "the consumer group " + name + " has active members; give the stream a group of its own", e);
        }
    }

    /**
     * Returns where the group would continue in each partition.
     *
     * @throws StreamException if that is not certain
     */
    Map<Integer, Long> starts(List<Integer> partitions, Source.Survey survey) throws IOException {
        Optional<Boolean> hasMembers = hasMembers();
        if (hasMembers.orElse(false)) {
            throw refusal("has active members, which would process the same records; stop them");
        }
        Map<Integer, OffsetAndMetadata> committed = offsets(partitions, true)
                .orElseThrow(() -> new IOException("the consumer group " + name + " has an open transaction"));
        if (committed.isEmpty()) {
            throw refusal("has no offsets for the topic " + admin.topic() + "; they may have expired. Check its name");
        }
        if (hasMembers.isEmpty()) {
            throw new IOException(admin.brokers().label() + " has offsets of the group " + name
                    + ", but does not tell whether it has active members");
        }
        TopicAdmin.Offsets earliest = admin.earliest(partitions);
        TopicAdmin.Offsets ends = admin.ends(partitions);
        Map<Integer, Long> starts = new TreeMap<>();
        for (int partition : partitions) {
            OffsetAndMetadata own = committed.get(partition);
            long offset = own == null ? earliest.of(partition) : own.offset();
            if (own == null && offset < ends.of(partition)) {
                throw reset(partition, "has no offset for ", ", which has records");
            }
            if (offset > ends.of(partition)) {
                throw reset(
                        partition, "is at offset " + offset + " of ", ", which ends at offset " + ends.of(partition));
            }
            if (offset < earliest.of(partition)) {
                survey.lost("Kafka has deleted records of " + admin.topic() + "-" + partition + " from offset " + offset
                        + " to " + (earliest.of(partition) - 1) + ", which the consumer group " + name
                        + " has not read");
            }
            starts.put(partition, Math.max(offset, earliest.of(partition)));
        }
        return starts;
    }

    /**
     * Returns the offsets of those partitions that have one.
     *
     * @param mustBeStable whether the result is empty while a transaction is changing an offset
     */
    Optional<Map<Integer, OffsetAndMetadata>> offsets(List<Integer> partitions, boolean mustBeStable)
            throws IOException {
        List<TopicPartition> asked = partitions.stream()
                .map(each -> new TopicPartition(admin.topic(), each))
                .toList();
        Map<TopicPartition, OffsetAndMetadata> found;
        try {
            found = TopicAdmin.await(admin.admin()
                    .listConsumerGroupOffsets(
                            Map.of(name, new ListConsumerGroupOffsetsSpec().topicPartitions(asked)),
                            new ListConsumerGroupOffsetsOptions().requireStable(mustBeStable))
                    .partitionsToOffsetAndMetadata(name));
        } catch (UnstableOffsetCommitException e) {
            return Optional.empty();
        }
        Map<Integer, OffsetAndMetadata> offsets = new HashMap<>();
        found.forEach((partition, offset) -> {
            if (offset != null) {
                offsets.put(partition.partition(), offset);
            }
        });
        // The client leaves out a partition with an error, and gives null for one without an offset.
        return Optional.of(offsets).filter(any -> !mustBeStable || found.size() == asked.size());
    }

    /** It is empty if the brokers do not tell, as for a group that does not exist. */
    private Optional<Boolean> hasMembers() throws IOException {
        try {
            return Optional.of(
                    TopicAdmin.await(admin.admin()
                                    .describeConsumerGroups(List.of(name))
                                    .all())
                            .values()
                            .stream()
                            .anyMatch(group -> !group.members().isEmpty()));
        } catch (GroupIdNotFoundException absentOrOfAnotherType) {
            // Only the listing covers every type of group, such as that of Kafka Streams.
            return TopicAdmin.await(admin.admin().listGroups().all()).stream()
                    .filter(group -> group.groupId().equals(name))
                    .findAny()
                    .flatMap(GroupListing::groupState)
                    .filter(state -> state != GroupState.UNKNOWN)
                    .map(state -> state != GroupState.EMPTY && state != GroupState.DEAD);
        }
    }

    private StreamException reset(int partition, String before, String after) {
        return refusal(
                before + admin.topic() + "-" + partition + after + ". Choose the offset with kafka-consumer-groups.sh"
                        + " --reset-offsets --group " + name + " --topic " + admin.topic() + ":" + partition);
    }

    private StreamException refusal(String finding) {
        return new StreamException("The stream is to start at the consumer group " + name + ", but that " + finding
                + ", and start the stream again");
    }
}
