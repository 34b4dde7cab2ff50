package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.TaskFailedException;
import io.akkord.application.Lambdas;
import io.akkord.bag.value.Pair;
import io.akkord.storage.internal.testkit.Warnings;
import io.akkord.stream.file.Folder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change of one part of a program leaves the results of the other parts as they would have been. */
class RedeployTest extends StreamFixture {
    private static final StreamOptions NIGHTLY = TOLERANT.availableNow();
    private static final Duration DAY = Duration.ofDays(1);

    private final Kept sink = Kept.fresh();
    private final Feed feed = Feed.of(Click.at("a", 0, 1));

    private RecordStream<String> usersOfWindows(int valueLength) {
        return clicks(feed)
                .keyBy(Click::user)
                .reduce(Windows.tumbling(DAY), click -> "x".repeat(valueLength), (first, second) -> first)
                .map(window -> window.key());
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 44_000})
    void aBatchThatTheSinkHasEndsAtTheSameWindowAlthoughValuesHaveAnotherSize(int valueLength) {
        usersOfWindows(1).start("s", sink, NIGHTLY.withParallelism(1)).await();
        IntStream.range(1, 500).forEach(user -> feed.add(0, Click.at("u" + user, user, 1)));
        feed.add(0, Click.at("later", DAY.toMillis(), 1));
        StreamOptions options = TO_THE_END.withParallelism(1);
        sink.failAfterNewBatch(true);
        assertThatThrownBy(
                        () -> usersOfWindows(40_000).start("s", sink, options).await())
                .isInstanceOf(TaskFailedException.class);
        assertThat(sink.records()).hasSizeBetween(1, 499).doesNotContain("later");

        usersOfWindows(valueLength).start("s", sink, options).await();
        assertThat(sink.records()).hasSize(501).doesNotHaveDuplicates().endsWith("later");
    }

    @Test
    void aNewJoinWithASourceThatIsAheadClosesNoWindowsOfOtherOperators() {
        RecordStream<Click> behind = clicks(feed);
        RecordStream<Click> ahead = clicks(Feed.of(Click.at("a", 100_000, 1)));
        StreamOptions options = TOLERANT.withSink("ahead", ahead, Kept.fresh());
        windowSums(behind, 1_000).start("s", sink, options).pause();
        feed.add(0, Click.at("a", 500, 2), Click.at("a", 1_500, 4));

        var pairs = behind.keyBy(Click::user).join(ahead.keyBy(Click::user), DAY);
        windowSums(behind, 1_000)
                .start("s", sink, options.untilEnd().withSink("pairs", pairs, Kept.fresh()))
                .await();
        assertThat(sink.records()).containsExactly(3L, 4L);
    }

    @Test
    void aNewSourceDoesNotReopenAClosedWindow() {
        feed.add(0, Click.at("a", 1_000, 2));
        windowSums(clicks(feed), 1_000).start("s", sink, NIGHTLY).await();
        Feed added = Feed.of(Click.at("a", 1, 4), Click.at("a", 1_001, 8));

        assertThat(windowSums(clicks(feed).union(clicks(added)), 1_000)
                        .start("s", sink, TO_THE_END)
                        .await()
                        .late())
                .isEqualTo(1);
        assertThat(sink.records()).containsExactly(1L, 10L);
    }

    @Test
    void twoSourcesInOneFolderKeepTheirOffsetsWhenTheirOrderAndTheirSinksChange(@TempDir Path folder)
            throws IOException {
        Files.writeString(folder.resolve("a.jsonl"), Click.at("a", 0, 1).json());
        Files.writeString(folder.resolve("b.jsonl"), Click.at("b", 0, 20).json());
        RecordStream<Click> first = clicks(Folder.of(folder.toString()).matching("a*"));
        RecordStream<Click> second = clicks(Folder.of(folder.toString()).matching("b*"));
        runningSums(first.union(second)).start("s", sink, NIGHTLY).await();

        RecordStream<Click> swapped = second.union(first);
        runningSums(swapped)
                .start("s", sink, NIGHTLY.withSink("raw", swapped, Kept.fresh()))
                .await();
        assertThat(sink.records()).containsExactly(1L, 20L);
    }

    @Test
    void aLongerExpiryAppliesToStoredKeys() {
        clicks(feed)
                .keyBy(Click::user)
                .reduce(Duration.ofSeconds(1), Click::cents, Long::sum)
                .map(pair -> pair.second())
                .start("s", sink, NIGHTLY)
                .await();
        feed.add(0, Click.at("a", 5_000, 2));

        runningSums(clicks(feed)).start("s", sink, NIGHTLY).await();
        assertThat(sink.records()).containsExactly(1L, 3L);
    }

    @Test
    void storedElementsOfAnotherTypeFailTheStreamAndMakeNoRecordPoison() {
        var users = clicks(feed).keyBy(Click::user);
        users.<Long>process((click, context) -> context.valueState("list").set(List.of(1)))
                .start("s", sink, NIGHTLY)
                .await();
        feed.add(0, Click.at("a", 1, 1));

        RecordStream<Long> changed = users.process((click, context) -> context.emit(
                context.<List<Long>>valueState("list").get().orElseThrow().get(0) + 1));
        assertThatThrownBy(
                        () -> changed.start("s", sink, NIGHTLY.skippingPoison()).await())
                .hasMessageContaining("expects another type");
    }

    private RecordStream<String> running(
            RecordStream<Click> clicks, String label, Operation2<Long, Long, Long> reduce) {
        return clicks.keyBy(Click::user).reduce(DAY, Click::cents, reduce).map(pair -> label + pair.second());
    }

    @Test
    void reorderedOperatorsKeepTheStateOfTheirFunctions() {
        feed.add(0, Click.at("a", 1, 10));
        RecordStream<Click> clicks = clicks(feed);
        RecordStream<String> sum = running(clicks, "sum ", Long::sum);
        RecordStream<String> least = running(clicks, "least ", Long::min);
        sum.union(least).start("s", sink, NIGHTLY).await();
        feed.add(0, Click.at("a", 2, 100));

        assertThat(Warnings.during(
                        () -> least.union(sum).start("s", sink, NIGHTLY).await()))
                .isEmpty();
        assertThat(sink.records()).hasSize(6).contains("sum 111").doesNotContain("least 11");
    }

    @Test
    void operatorsThatDifferInACapturedValueKeepTheirStateWhenTheirSinksAreSwapped() {
        feed.add(0, Click.at("a", 1, 10));
        RecordStream<Click> clicks = clicks(feed);
        List<RecordStream<Long>> sums = Stream.of(1, 5)
                .map(least -> runningSums(clicks.filter(click -> click.cents() >= least)))
                .toList();
        Kept second = Kept.fresh();
        sums.get(0)
                .start("s", sink, NIGHTLY.withSink("second", sums.get(1), second))
                .await();
        feed.add(0, Click.at("a", 2, 100));

        sums.get(1)
                .start("s", sink, NIGHTLY.withSink("second", sums.get(0), second))
                .await();
        assertThat(List.of(sink.records(), second.records()))
                .containsExactly(List.of(1L, 11L, 110L), List.of(10L, 111L));
    }

    @Test
    void operatorsThatAreReorderedAndChangedAtOnceAreRefused() {
        RecordStream<Click> clicks = clicks(feed);
        RecordStream<String> sum = running(clicks, "", Long::sum);
        RecordStream<String> most = running(clicks, "", Long::max);
        sum.union(running(clicks, "", Long::min)).start("s", sink, NIGHTLY).await();

        assertThatThrownBy(() -> most.union(sum).start("s", sink, NIGHTLY))
                .hasMessageContainingAll("is not started", "another order", "withStateName");
        assertThat(Warnings.during(
                        () -> sum.union(most).start("s", sink, NIGHTLY).await()))
                .isEmpty();
    }

    @Test
    void reorderedLambdasKeepTheirState() {
        feed.add(0, Click.at("a", 1, 10));
        RecordStream<Click> clicks = clicks(feed);
        running(clicks, "sum ", Lambdas.SUM)
                .union(running(clicks, "product ", Lambdas.PRODUCT))
                .start("s", sink, NIGHTLY)
                .await();
        feed.add(0, Click.at("a", 2, 100));

        running(clicks, "product ", Lambdas.PRODUCT_AGAIN)
                .union(running(clicks, "sum ", Lambdas.SUM_AGAIN))
                .start("s", sink, NIGHTLY)
                .await();

        assertThat(sink.records()).hasSize(6).contains("sum 111", "product 1000");
    }

    @Test
    void severalEditedLambdasAreRefusedUntilTheirOperatorsHaveNames() {
        var users = clicks(feed).keyBy(Click::user);
        users.reduce(DAY, Click::cents, Lambdas.SUM)
                .union(users.reduce(DAY, Click::cents, Lambdas.PRODUCT))
                .start("s", sink, NIGHTLY)
                .await();
        var sum = users.withStateName("sum");
        var product = users.withStateName("product");
        var edited = product.reduce(DAY, Click::cents, Lambdas.DOUBLE_PRODUCT)
                .union(sum.reduce(DAY, Click::cents, Lambdas.SUM_PLUS_ONE));

        assertThatThrownBy(() -> edited.start("s", sink, NIGHTLY))
                .hasMessageContainingAll("only their order", "withStateName");
        sum.reduce(DAY, Click::cents, Lambdas.SUM)
                .union(product.reduce(DAY, Click::cents, Lambdas.PRODUCT))
                .start("s", sink, NIGHTLY)
                .await();
        feed.add(0, Click.at("a", 1, 10));
        edited.start("s", sink, NIGHTLY).await();

        assertThat(sink.records()).contains(new Pair<>("a", 12L), new Pair<>("a", 20L));
    }

    private RecordStream<Long> sumsBy(Operation1<Click, String> key) {
        return clicks(feed).keyBy(key).reduce(DAY, Click::cents, Long::sum).map(Pair::second);
    }

    @Test
    void aChangedKeyFunctionIsRefusedUntilThatVeryChangeIsAccepted() {
        sumsBy(Lambdas.USER).start("s", sink, NIGHTLY).await();
        feed.add(0, Click.at("a", 1, 10));
        RecordStream<Long> stripped = sumsBy(Lambdas.STRIPPED_USER);

        String refusal =
                catchThrowable(() -> stripped.start("s", sink, NIGHTLY)).getMessage();
        StreamOptions accepting =
                NIGHTLY.acceptingKeyChange(refusal.replaceAll(".*acceptingKeyChange\\(\"(\\w+).*", "$1"));
        stripped.start("s", sink, accepting).await();
        sumsBy(Lambdas.STRIPPED_USER_AGAIN).start("s", sink, NIGHTLY).await();

        assertThat(refusal).contains("the key function", "has changed");
        assertThat(sink.records()).containsExactly(1L, 11L);
        assertThatThrownBy(() -> sumsBy(Lambdas.DOUBLE_USER).start("s", sink, accepting))
                .hasMessageContaining("the key function");
    }

    private String warningsOfKey(Operation1<Click, Pair<String, List<Object>>> key, long millis) {
        feed.add(0, Click.at("a", millis, 1));
        return Warnings.during(() -> clicks(feed)
                .map(key)
                .keyBy(pair -> pair)
                .reduce(DAY, _ -> 1L, Long::sum)
                .start("s", sink, NIGHTLY)
                .await());
    }

    @Test
    void anotherTypeInsideAGenericKeyIsReportedOnce() {
        assertThat(warningsOfKey(click -> new Pair<>(click.user(), List.of(7)), 1))
                .isEmpty();
        assertThat(warningsOfKey(click -> new Pair<>(click.user(), List.of(7L)), 2))
                .isEmpty();

        assertThat(warningsOfKey(click -> new Pair<>(click.user(), List.of("7")), 3))
                .containsOnlyOnce("java.lang.String at key.second[0], where earlier keys had java.lang.Long");
        assertThat(warningsOfKey(click -> new Pair<>(click.user(), List.of("7")), 4))
                .isEmpty();
    }
}
