package io.akkord.table.internal.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.inline.InlineCodecs;
import io.akkord.execution.inline.InlineSession;
import io.akkord.execution.loop.EventLoop;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.testkit.MockS3;
import io.akkord.table.Tables;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class BucketOutagesTest {
    private static final String SALES = MockS3.BUCKET + "/sales.csv";

    /** With pauses of 3 to 5 seconds between them, so many requests take several minutes of virtual time. */
    private static final int LONG_OUTAGE = 60;

    private final InlineCluster cluster = new InlineCluster(
            EventLoop.inVirtualTime(InlineCluster.VIRTUAL_START),
            getClass().getClassLoader(),
            InlineCodecs.NONE,
            false);
    private final Session session = new InlineSession(cluster);
    private final Tables tables = Tables.in(session).onGuess(guess -> {});
    private MockS3 bucket;

    static long sizeOf(String url) throws IOException {
        return Storage.guarded().stat(url).size();
    }

    static long countInWorkflow(String url) {
        return Tables.in(Session.current()).csv(url).count();
    }

    @BeforeEach
    void start() throws IOException {
        bucket = new MockS3();
        bucket.put("sales.csv", "k,n\nx,1\n".getBytes(UTF_8));
    }

    @AfterEach
    void stop() {
        session.close();
        bucket.close();
    }

    private void refuse(int requests, Predicate<MockS3.Request> which) {
        AtomicInteger left = new AtomicInteger(requests);
        bucket.refuse(request -> which.test(request) && left.getAndDecrement() > 0, 503, "ServiceUnavailable");
    }

    @Test
    void theTasksAndTheCommitOfAWriteWaitForTheirBucket() {
        for (String method : new String[] {"PUT", "COPY"}) {
            refuse(LONG_OUTAGE, request -> request.method().equals(method));

            tables.csv(SALES).write().csv(MockS3.BUCKET + "/" + method);

            assertThat(tables.csv(MockS3.BUCKET + "/" + method).count()).isEqualTo(1);
        }
    }

    @Test
    void aWorkflowWaitsForABucketThatHasNotYetAnswered() {
        refuse(LONG_OUTAGE, request -> true);

        assertThat(session.compute(
                        "nightly",
                        Task.call(BucketOutagesTest::countInWorkflow, SALES).impure()))
                .isEqualTo(1);
    }

    @Test
    void theStatusNamesTheFileAndTheServerThatATaskWaitsFor() {
        refuse(Integer.MAX_VALUE, request -> true);
        // With several workers, a task does not occupy the calling thread.
        cluster.useWorkers(2);
        GraphHandle<Long> run = session.submit(
                "size", Task.call(BucketOutagesTest::sizeOf, SALES).withDeadline(Duration.ofMinutes(10)));
        cluster.advance(Duration.ofMinutes(5));

        GraphStatus status = Results.await(run.status());
        assertThat(status.state().isFinal()).isFalse();
        assertThat(status.message().orElseThrow()).contains("waits for a file", SALES, bucket.endpoint(), "503");
        refuse(0, request -> true);
        assertThat(run.await()).isEqualTo(8);
    }

    @Test
    void aDeadlineEndsTheWait() {
        refuse(Integer.MAX_VALUE, request -> true);
        Task<Long> size = Task.call(BucketOutagesTest::sizeOf, SALES).withDeadline(Duration.ofMinutes(3));

        assertThatThrownBy(() -> session.compute("limited", size)).hasMessageContaining("deadline");
    }

    @Test
    void aTaskOfAClientWaitsOnlyForAServerThatHasAnswered() {
        // The port of a server may have belonged to that of another test, but this spelling of its endpoint has not.
        System.setProperty("AWS_ENDPOINT_URL_S3", bucket.endpoint().replace("127.0.0.1", "localhost"));
        refuse(LONG_OUTAGE, request -> true);
        assertThatThrownBy(() -> session.compute(Task.call(BucketOutagesTest::sizeOf, SALES)))
                .hasMessageContaining("gave up after");

        refuse(0, request -> true);
        assertThat(session.compute(Task.call(BucketOutagesTest::sizeOf, SALES))).isEqualTo(8);
        refuse(LONG_OUTAGE, request -> true);
        assertThat(session.compute(Task.call(BucketOutagesTest::sizeOf, SALES))).isEqualTo(8);
    }

    @Test
    void planningWaitsForAServerThatHasAnswered() {
        assertThat(tables.csv(SALES).count()).isEqualTo(1);
        refuse(LONG_OUTAGE, request -> true);

        assertThat(tables.csv(SALES).count()).isEqualTo(1);
    }

    @Test
    void aMissingBucketAndRefusedCredentialsAreNotWaitedFor() {
        bucket.refuse(request -> true, 404, "NoSuchBucket");
        assertThatThrownBy(() -> session.compute("missing", Task.call(BucketOutagesTest::sizeOf, SALES)))
                .hasMessageContaining("does not exist");
        bucket.refuse(request -> true, 403, "InvalidAccessKeyId");
        assertThatThrownBy(() -> session.compute("refused", Task.call(BucketOutagesTest::sizeOf, SALES)))
                .hasMessageContaining("denies");
    }
}
