package io.akkord.execution.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Attributes;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.ReplyInbox;
import io.akkord.execution.coordination.CoordinationClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Submits to a remote coordinator in virtual time. */
class OverloadTest {
    private static final ClientReply ACCEPTED = new ClientReply.Accepted(
            new GraphStatus(new GraphId("g"), GraphStatus.State.RUNNING, 1, 0, 0, 0, 0, 0, 1, 0, Optional.empty()));
    private static final ClientReply FULL =
            new ClientReply.Refused("the limit", Attributes.NONE.with(AttributeKeys.QUEUE_FULL, true));

    private final Time time = new Time();
    private final Client client = new Client();
    private ClientReply reply = ACCEPTED;
    private Duration delay = Duration.ZERO;
    private boolean isAlive = true;
    private boolean isWanted = true;

    private CompletableFuture<GraphStatus> submitAndPass(int seconds) {
        Submitter.Encoded tasks = Submitter.Encoded.of(new byte[1]);
        CompletionStage<GraphStatus> sent = new Submitter(client)
                .send(
                        "g",
                        0,
                        tasks,
                        new SubmissionTerms(GraphOptions.DEFAULT, Optional.empty()).closing(tasks, false, 0),
                        () -> isWanted);
        time.pass(seconds);
        return sent.toCompletableFuture();
    }

    private static void assertFailed(CompletableFuture<?> sent, String message) {
        assertThatThrownBy(() -> sent.getNow(null)).hasMessageContaining(message);
    }

    @Test
    void aCoordinatorThatAnswersAfterMinutesOnlySlowsTheCallerDown() {
        delay = Duration.ofMinutes(3);
        assertThat(submitAndPass(200)).isCompleted();
    }

    @Test
    void aDeadCoordinatorIsStillReportedAfterAMinute() {
        delay = Duration.ofDays(1);
        isAlive = false;
        assertFailed(submitAndPass(80), "no coordinator answered");
    }

    @Test
    void aLiveCoordinatorThatNeverConfirmsIsReportedAsOverloaded() {
        delay = Duration.ofDays(1);
        assertFailed(submitAndPass(630), "overloaded");
    }

    @Test
    void aSubmissionWaitsForRoomInTheQueue() {
        reply = FULL;
        CompletableFuture<GraphStatus> sent = submitAndPass(50);
        reply = ACCEPTED;
        time.pass(5);
        assertThat(sent).isCompleted();
    }

    @Test
    void aQueueThatStaysFullRefusesTheSubmission() {
        reply = FULL;
        assertFailed(submitAndPass(65), "the limit");
    }

    @Test
    void aGraphWhoseCallerHasGivenUpDoesNotStartLater() {
        reply = FULL;
        CompletableFuture<GraphStatus> sent = submitAndPass(5);
        isWanted = false;
        reply = ACCEPTED;
        time.pass(5);
        assertFailed(sent, "the limit");
    }

    private static final class Time implements ClientRuntime {
        private record Due(long nanos, Runnable action) {}

        private final List<Due> timers = new ArrayList<>();
        private long now;

        void pass(int seconds) {
            long end = now + Duration.ofSeconds(seconds).toNanos();
            while (!timers.isEmpty() && timers.get(0).nanos() <= end) {
                Due next = timers.remove(0);
                now = next.nanos();
                next.action().run();
            }
            now = end;
        }

        @Override
        public long nanos() {
            return now;
        }

        @Override
        public Executor after(Duration delay) {
            return action -> {
                timers.add(new Due(now + delay.toNanos(), action));
                timers.sort(Comparator.comparingLong(Due::nanos));
            };
        }

        @Override
        public long unique() {
            return 999;
        }

        @Override
        public Executor callbacks() {
            return Runnable::run;
        }

        @Override
        public <T> T await(CompletionStage<T> stage) {
            return Results.await(stage);
        }

        @Override
        public boolean await(CompletionStage<?> stage, Duration limit, Runnable onTimeout) {
            throw new UnsupportedOperationException();
        }
    }

    private final class Client extends GatewayClient implements Gateways {
        Client() {
            super(time, Duration.ofMinutes(1), Optional.empty());
        }

        @Override
        public CompletionStage<ClientReply> ask(
                int way, Function<Recipient<ClientReply>, GatewayCommand> question, Duration tryTime) {
            CompletableFuture<ClientReply> answer = new CompletableFuture<>();
            time.after(delay).execute(() -> answer.complete(reply));
            time.after(tryTime).execute(() -> answer.completeExceptionally(new TimeoutException()));
            return answer;
        }

        @Override
        public CompletionStage<?> probe() {
            return isAlive
                    ? CompletableFuture.completedFuture(true)
                    : CompletableFuture.failedFuture(new TimeoutException());
        }

        @Override
        public Gateways gateways() {
            return this;
        }

        @Override
        public CoordinationClient newCoordinationClient() {
            throw new UnsupportedOperationException();
        }

        @Override
        public int way() {
            return 0;
        }

        @Override
        public void tell(int way, GatewayCommand command) {}

        @Override
        public void avoid(int way) {}

        @Override
        public Optional<ReplyInbox> openInbox(Consumer<ClientReply> receiver) {
            return Optional.empty();
        }

        @Override
        public Recipient<ClientReply> nobody() {
            return ignored -> {};
        }

        @Override
        public boolean isAlone() {
            return false;
        }

        @Override
        public String describe() {
            return "the test";
        }
    }
}
