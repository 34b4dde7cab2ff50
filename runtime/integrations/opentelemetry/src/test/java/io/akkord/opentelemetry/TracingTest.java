package io.akkord.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.GraphHandle;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.DaemonThreads;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The spans of one local session. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TracingTest {

    private static final BlockingQueue<SpanData> EXPORTED = new LinkedBlockingQueue<>();
    private static final List<SpanData> SPANS = new ArrayList<>();
    private static final AtomicInteger TRIES = new AtomicInteger();

    private static Session session;

    private static final class Exporter implements SpanExporter {
        @Override
        public CompletableResultCode export(Collection<SpanData> spans) {
            EXPORTED.addAll(spans);
            return flush();
        }

        @Override
        public CompletableResultCode flush() {
            return CompletableResultCode.ofSuccess();
        }

        @Override
        public CompletableResultCode shutdown() {
            return flush();
        }
    }

    /** The global instance can still be set after a graph has run. */
    @BeforeAll
    static void start(@TempDir Path directory) {
        session = Akkord.local(directory);
        assertThat(session.compute(Task.call(TracingTest::context))).isEmpty();
        OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder()
                        .addSpanProcessor(SimpleSpanProcessor.create(new Exporter()))
                        .build())
                .buildAndRegisterGlobal();
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    static String context() {
        return StoredContext.of(Span.current());
    }

    static String contextOf(Object any) {
        return context();
    }

    static Task<String> grow(String any) {
        return Task.call(TracingTest::contextOf, any);
    }

    static List<String> workflow() {
        Session own = Session.current();
        String added = own.compute(Task.call(TracingTest::context).flatMap(TracingTest::grow));
        String child = own.submit("child", Task.call(TracingTest::context)).await();
        if (TRIES.incrementAndGet() == 1) {
            throw new IllegalStateException("declined");
        }
        return List.of(added, child, context());
    }

    static int refuse(Object any) {
        throw new IllegalStateException("no stock");
    }

    @Test
    void addedTasksChildGraphsAndEachTryAreInTheCallersTrace() throws Exception {
        List<String> seen = inTrace(
                'a',
                "01",
                () -> session.submit("order", Task.call(TracingTest::workflow).withRetry(RetryPolicy.tries(2)))
                        .await());

        assertThat(seen).allMatch(context -> context.matches("00-a{32}-\\w{16}-01 vendor=a b"));
        List<SpanData> spans = spansOf("order");
        assertThat(spans).extracting(SpanData::getTraceId).containsOnly("a".repeat(32));
        SpanData submission = named(spans, "submit TracingTest.workflow").get(0);
        assertThat(submission.getParentSpanId()).isEqualTo("a".repeat(16));
        List<SpanData> tries = named(spans, "task TracingTest.workflow");
        assertThat(tries).extracting(SpanData::getParentSpanId).containsOnly(submission.getSpanId());
        assertThat(tries)
                .extracting(span -> span.getStatus().getStatusCode())
                .containsExactly(StatusCode.ERROR, StatusCode.UNSET);
        assertThat(tries)
                .extracting(span -> span.getAttributes().get(AttributeKey.longKey("akkord.task.attempt")))
                .containsExactly(1L, 2L);
        assertThat(seen.get(2)).contains(tries.get(1).getSpanId());
        assertThat(named(spans, "task TracingTest.contextOf")).hasSize(1);
        assertThat(named(spansOf("child"), "submit TracingTest.context").get(0).getParentSpanId())
                .isEqualTo(tries.get(0).getSpanId());
    }

    @Test
    void aNameFromSeveralTracesIsOneGraphEvenIfItIsSentInPartsAtTheSameTime() {
        Task<String> large = Task.call(TracingTest::contextOf, new byte[700_000]);
        Function<Character, String> submit = trace ->
                inTrace(trace, "01", () -> session.submit("same", large).await());
        List<CompletableFuture<String>> racing = Stream.of('1', '2', '3')
                .map(trace ->
                        CompletableFuture.supplyAsync(() -> submit.apply(trace), DaemonThreads.executor("caller")))
                .toList();

        assertThat(racing.stream().map(CompletableFuture::join).toList()).containsOnly(submit.apply('4'));
    }

    @Test
    void aTraceThatIsNotSampledReachesTasksWithoutSpans() {
        assertThat(inTrace('b', "00", () -> session.compute(Task.call(TracingTest::context))))
                .matches("00-b{32}-\\w{16}-00 .*");
        assertThat(EXPORTED).noneMatch(span -> span.getTraceId().equals("b".repeat(32)));
    }

    @Test
    void anOpenGraphIsInTheTraceOfItsFirstTask() {
        try (OpenGraph open = session.open()) {
            assertThat(inTrace(
                            'c',
                            "01",
                            () -> Results.await(
                                    open.submit(Task.call(TracingTest::context)).result())))
                    .contains("c".repeat(32));
        }
    }

    @Test
    void eachRunOfAScheduleIsATraceOfItsOwn() throws Exception {
        GraphHandle<Void> schedule = inTrace(
                'd',
                "01",
                () -> session.schedule(
                        "tick", new Schedule("* * * * * *", ZoneOffset.UTC), due -> due.map(TracingTest::contextOf)));
        Predicate<SpanData> isRun =
                span -> graphOf(span).startsWith("tick.") && span.getName().startsWith("task");
        await(2, isRun);
        Results.await(schedule.cancel("enough"));

        assertThat(SPANS)
                .filteredOn(isRun)
                .extracting(SpanData::getTraceId)
                .doesNotHaveDuplicates()
                .doesNotContain("d".repeat(32));
    }

    @Test
    void aRoundOfAStreamIsNotTraced() {
        assertThat(inTrace(
                        'e',
                        "01",
                        () -> session.submit("stream.s.0000000001", Task.call(TracingTest::context))
                                .await()))
                .isEmpty();
    }

    @Test
    void aHugeGraphHasALimitedNumberOfSpansAndShowsItsFailure() throws Exception {
        List<Task<String>> many = IntStream.range(0, OpenTelemetryTracing.MOST_TASKS + 50)
                .mapToObj(number -> Task.call(TracingTest::contextOf, number))
                .toList();
        session.submit("huge", Task.gather(many).map(TracingTest::refuse));

        List<SpanData> spans = spansOf("huge");
        assertThat(named(spans, "task TracingTest.contextOf")).hasSize(OpenTelemetryTracing.MOST_TASKS);
        assertThat(spans)
                .filteredOn(span -> span.getStatus().getStatusCode() == StatusCode.ERROR)
                .hasSize(2)
                .allMatch(span -> span.getStatus().getDescription().contains("no stock"));
    }

    private static <T> T inTrace(char digit, String flags, Supplier<T> work) {
        String id = String.valueOf(digit).repeat(16);
        try (Scope scope = StoredContext.read("00-" + id + id + "-" + id + "-" + flags + " vendor=a b")
                .makeCurrent()) {
            return work.get();
        }
    }

    private static List<SpanData> spansOf(String graph) throws InterruptedException {
        await(1, span -> graphOf(span).equals(graph) && span.getName().startsWith("graph"));
        return SPANS.stream().filter(span -> graphOf(span).equals(graph)).toList();
    }

    private static void await(int count, Predicate<SpanData> wanted) throws InterruptedException {
        for (long found = SPANS.stream().filter(wanted).count(); found < count; ) {
            SpanData next = EXPORTED.take();
            SPANS.add(next);
            found += wanted.test(next) ? 1 : 0;
        }
    }

    private static List<SpanData> named(List<SpanData> spans, String name) {
        return spans.stream().filter(span -> span.getName().equals(name)).toList();
    }

    private static String graphOf(SpanData span) {
        return span.getAttributes().get(AttributeKey.stringKey("akkord.graph.id"));
    }
}
