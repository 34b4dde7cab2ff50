package io.akkord.storage;

import static io.akkord.storage.internal.testkit.MockS3.BUCKET;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.internal.Listing;
import io.akkord.storage.internal.Manifest;
import io.akkord.storage.internal.OutputFolder;
import io.akkord.storage.internal.OutputFolder.Part;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.testkit.MockS3;
import io.akkord.storage.internal.testkit.MockS3.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BucketRequestsTest {
    private final Storage storage = Storage.unguarded();
    private MockS3 bucket;

    @BeforeEach
    void start() throws IOException {
        bucket = new MockS3();
    }

    @AfterEach
    void stop() {
        bucket.close();
    }

    @ParameterizedTest
    @CsvSource({
        "day=, '', 2",
        "day=, /**/*.csv, 1",
        "day=, /*/*.csv, 2",
        "day=, /day=*/*, 2",
        "d, /*, 2",
        "d, /*/*.csv, 3"
    })
    void aYearOfFoldersIsListedInAFewRequests(String name, String pattern, int requests) throws IOException {
        IntStream.range(0, 365).forEach(day -> put("firm/lake/sales/" + name + day + "/a.csv"));
        assertThat(storage.list(BUCKET + "/firm/lake/sales" + pattern)).hasSize(365);
        assertThat(bucket.requests()).hasSize(requests);
    }

    @Test
    void aLargeTreeCostsARequestForEachPageAndNoneIfThePatternEndsAboveIt() throws IOException {
        IntStream.range(0, 3_650).forEach(day -> put("logs/old/" + day + "/a.csv"));
        put("a.csv", "sales/a.csv");
        assertThat(contents("*.csv")).containsExactly("a.csv");
        assertThat(contents("*/*.csv")).containsExactly("sales/a.csv");
        assertThat(bucket.requests())
                .filteredOn(request -> request.method().equals("LIST"))
                .hasSize(4)
                .allMatch(Request::hasDelimiter);
        bucket.resetCounts();
        assertThat(storage.list(BUCKET + "/logs")).hasSize(3_650);
        assertThat(bucket.requests()).hasSize(1 + 4);
    }

    @Test
    void rightsForOnePrefixSufficeToWriteOverwriteAndList() throws IOException {
        bucket.allowOnly("lake/sales/");
        write(false, "old");
        write(true, "new");
        bucket.resetCounts();
        assertThat(storage.list(BUCKET + "/lake/sales/")).hasSize(3);
        assertThat(bucket.requests()).extracting(Request::method).containsExactly("HEAD", "LIST");
        assertThat(contents("lake/sales/{day=1,none}/p*.csv")).containsExactly("new");
        assertThat(storage.find(BUCKET + "/lake/sales/none")).isEmpty();
        assertThatThrownBy(() -> contents("lake/*")).hasMessageContainingAll("s3:ListBucket", "AccessDenied");
    }

    @Test
    void aCommitBetweenTheListingAndTheManifestIsNoticed() throws IOException {
        write(false, "old");
        deleteSeals();
        AtomicBoolean isFirst = new AtomicBoolean(true);
        bucket.refuse(
                request -> {
                    if (request.method().equals("GET") && isFirst.getAndSet(false)) {
                        write(true, "new");
                    }
                    return false;
                },
                500,
                "unused");
        assertThat(contents("lake/sales")).containsExactly("new", "new", "new");
    }

    @Test
    void aPolicyThatAllowsListingOnlyFolderByFolderIsObeyed() throws IOException {
        put("sales/k=1/a", "sales/k=2/a");
        bucket.refuse(
                request -> request.method().equals("LIST")
                        && !(request.hasDelimiter() && request.key().endsWith("/")),
                403,
                "AccessDenied");
        assertThat(contents("sales/k*")).hasSize(2);
    }

    @Test
    void aFileThatMayBeListedButNotReadIsNotTakenForMissing() {
        put("sales/a");
        bucket.refuse(request -> !request.method().equals("LIST"), 403, "AccessDenied");
        assertThatThrownBy(() -> storage.find(BUCKET + "/sales/a")).hasMessageContaining("s3:GetObject");
    }

    @Test
    void aRangeIsOneRequestFromAnyThreadAndOnlyOfTheListedVersion() throws Exception {
        put("abcdefgh");
        StoredFile file = storage.list(BUCKET + "/abcdefgh").get(0);
        ExecutorService threads = Executors.newCachedThreadPool();
        StringBuilder read = new StringBuilder();
        for (var letter : threads.invokeAll(IntStream.range(0, 8)
                .<Callable<byte[]>>mapToObj(at -> () -> storage.read(file, at, 1))
                .toList())) {
            read.append(new String(letter.get(), UTF_8));
        }
        threads.shutdown();
        assertThat(read).hasToString("abcdefgh");
        assertThat(bucket.requests()).hasSize(1 + 8);
        bucket.put("abcdefgh", new byte[8]);
        assertThatThrownBy(() -> storage.read(file, 0, 1)).hasMessageContaining("was changed");
    }

    @Test
    void anExpiredTokenIsNamedByEveryKindOfRequest() throws IOException {
        put("a");
        StoredFile file = storage.stat(BUCKET + "/a");
        bucket.refuse(request -> true, 400, "ExpiredToken");
        for (Callable<?> call : List.<Callable<?>>of(
                () -> contents("a"),
                () -> contents("*"),
                () -> storage.read(file, 0, 1),
                () -> storage.createIfAbsent(file.url(), out -> {}))) {
            assertThatThrownBy(call::call)
                    .hasMessageContainingAll("ExpiredToken", "renew")
                    .hasMessageNotContaining("region");
        }
    }

    @Test
    void aKeyWithTwoSlashesIsReadAsItIsSpelledAndDisturbsNoOther() throws IOException {
        put("out//a.csv", "out/a.csv", "out/b.csv", "out/../c.csv");
        assertThat(contents("out//a.csv")).containsExactly("out//a.csv");
        assertThat(contents("out//*.csv")).containsExactly("out//a.csv");
        assertThat(contents("out/*.csv")).containsExactly("out/a.csv", "out/b.csv");
        assertThatThrownBy(() -> storage.delete(BUCKET + "/out//a.csv")).hasMessageContaining("two slashes");
        assertThat(contents("out")).containsExactly("out//a.csv", "out/a.csv", "out/b.csv");
        assertThat(storage.stat(bucket.endpoint() + "/shop/out//a.csv").size()).isEqualTo("out//a.csv".length());
    }

    @Test
    void aSlashTooManyNeverReachesAnotherKey() throws IOException {
        put("out/b.csv");
        String url = BUCKET + "/out//b.csv";
        for (ThrowingCallable call : List.<ThrowingCallable>of(
                () -> storage.list(url),
                () -> storage.list(BUCKET + "/out//*.csv"),
                () -> storage.find(url),
                () -> storage.delete(url),
                () -> storage.write(url, StoreContract.of("b")),
                () -> storage.write(BUCKET + "/out//c.csv", StoreContract.of("c")))) {
            assertThatThrownBy(call).hasMessageContaining("two slashes in a row");
        }
        assertThat(storage.find(BUCKET + "/out//c.csv")).isEmpty();
        assertThat(contents("out")).containsExactly("out/b.csv");
    }

    @Test
    void bracketsAreACharacterClassUnlessANameHasThem() throws IOException {
        put("in[1]/2019.csv", "in[1]/2020.csv", "in[1]/2030.csv", "in1/2019.csv", "in2/2019.csv");
        assertThat(contents("in[1]/20[12]*.csv")).containsExactly("in[1]/2019.csv", "in[1]/2020.csv");
        assertThat(contents("in[1]")).hasSize(3);
        assertThat(contents("in[1-2]")).containsExactly("in1/2019.csv", "in2/2019.csv");
    }

    @Test
    void hiddenDataIsReportedAndBookkeepingIsNot() throws IOException {
        put(
                "sales/a.csv",
                "sales/_SUCCESS",
                "sales/.a.csv.crc",
                "sales/._a.csv",
                "sales/_temporary/a.csv",
                "sales/k=1_$folder$");
        assertThat(contents("sales")).containsExactly("sales/a.csv");
        assertThat(Listing.of(storage, BUCKET + "/sales").warnings()).isEmpty();
        put("sales/_2023.csv");
        assertThat(Listing.of(storage, BUCKET + "/sales/*.csv").warnings())
                .singleElement()
                .asString()
                .contains("_2023.csv is left out");
        assertThat(Listing.of(storage, BUCKET + "/sales/{*,_*}.csv").warnings()).isEmpty();
    }

    @Test
    void aBucketListsWhatADiskLists(@TempDir Path disk) throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < 150; i++) {
            String key = path(random, "a ab b c d e f g k=1 k=2 k=12 _h") + "/" + random.nextInt(3) + ".csv";
            put(key);
            Files.createDirectories(disk.resolve(key).getParent());
            Files.writeString(disk.resolve(key), key);
        }
        for (int i = 0; i < 60; i++) {
            String pattern = "/" + path(random, "* * ** a a* k=* k=1* ? [a-c] {a,k=2} *.csv");
            assertThat(paths(BUCKET, pattern)).as("seed 1: %s", pattern).isEqualTo(paths(disk.toString(), pattern));
        }
    }

    @Test
    void aCommittedPartThatIsMissingFailsTheReadersThatNeedIt() throws IOException {
        write(false, "a");
        String sales = BUCKET + "/lake/sales";
        String gone = storage.list(sales).get(0).url();
        storage.delete(gone);

        for (String pattern : List.of("", "/*/*.csv", "/day={0,1}")) {
            assertThatThrownBy(() -> storage.list(sales + pattern)).hasMessageContainingAll(gone, "is missing");
        }
        assertThat(contents("lake/sales/day=1")).containsExactly("a");
        assertThat(Listing.ofRemaining(storage, sales).files()).hasSize(2);
        write(true, "b");
        assertThat(contents("lake/sales")).containsExactly("b", "b", "b");
    }

    @Test
    void daysThatWereWrittenOneByOneAreListedWithoutFetchingTheirManifests() throws IOException {
        for (int day = 0; day < 4; day++) {
            OutputFolder folder = OutputFolder.open(BUCKET + "/sales/day=" + day, false);
            OutputFolder.publish(folder, List.of(List.of(folder.write("a.csv", StoreContract.of("a")))));
        }
        OutputFolder.open(BUCKET + "/sales/day=1", true).write("a.csv", StoreContract.of("uncommitted"));
        bucket.resetCounts();

        List<StoredFile> files = storage.list(BUCKET + "/sales");

        assertThat(files).hasSize(4);
        assertThat(bucket.requests()).extracting(Request::method).containsExactly("HEAD", "LIST");
        deleteSeals();
        assertThat(storage.list(BUCKET + "/sales")).as("as releases wrote them").isEqualTo(files);
    }

    @Test
    void partsHaveHiddenNamesWithoutExtensionUntilTheirCommit() throws IOException {
        OutputFolder folder = OutputFolder.open(BUCKET + "/sales", false);
        folder.write("day=1/a.csv", StoreContract.of("lost try"));
        Part part = folder.write("day=1/a.csv", StoreContract.of("a"));

        assertThat(bucket.keys()).hasSize(2).allMatch(key -> key.matches("sales/_[^./]*"));
        assertThatThrownBy(() -> contents("sales")).hasMessageContaining("not committed");
        OutputFolder.publish(folder, List.of(List.of(part)));
        assertThat(bucket.keys())
                .filteredOn(key -> !key.contains("_SUCCESS"))
                .singleElement()
                .asString()
                .matches("sales/day=1/a-.*\\.csv");
    }

    @Test
    void aPartThatRelease03WroteUnderItsVisibleNameIsCommitted() throws IOException {
        OutputFolder folder = OutputFolder.open(BUCKET + "/sales", false);
        Part visible = new Part("a.csv", "0123456789abcdef");
        bucket.put("sales/" + Manifest.tagged(Location.of(folder.url()), visible), "a".getBytes(UTF_8));

        OutputFolder.publish(folder, List.of(List.of(visible, folder.write("b.csv", StoreContract.of("b")))));

        assertThat(contents("sales")).containsExactly("a", "b");
    }

    @ParameterizedTest
    @CsvSource({"1", "1000"})
    void aCopyThatFailsWithTheStatus200IsRepeatedOrUploaded(int failures) throws IOException {
        write(false, "old");
        AtomicInteger left = new AtomicInteger(failures);
        bucket.refuse(request -> request.method().equals("COPY") && left.getAndDecrement() > 0, 200, "InternalError");

        write(true, "new");

        assertThat(contents("lake/sales")).containsExactly("new", "new", "new");
    }

    @Test
    void aCommitDeletesNothingWhileACopyIsStillEmpty() throws IOException {
        write(false, "old");
        List<String> old = bucket.keys();
        AtomicInteger looks = new AtomicInteger();
        List<String> meanwhile = new CopyOnWriteArrayList<>();
        bucket.refuse(
                request -> {
                    boolean isPending = request.key().contains("day=1/") && !old.contains(request.key());
                    if (isPending && request.method().equals("COPY")) {
                        bucket.put(request.key(), new byte[0]);
                        return true;
                    } else if (isPending && request.method().equals("HEAD") && looks.incrementAndGet() == 3) {
                        meanwhile.addAll(bucket.keys());
                        bucket.put(request.key(), "new".getBytes(UTF_8));
                    }
                    return false;
                },
                200,
                "pending");

        write(true, "new");

        assertThat(meanwhile).containsAll(old);
        assertThat(contents("lake/sales")).containsExactly("new", "new", "new");
    }

    @Test
    void anEmptyCopyOfAnEarlierAttemptIsMadeAgain() throws IOException {
        OutputFolder folder = OutputFolder.open(BUCKET + "/sales", false);
        Part part = folder.write("a.csv", StoreContract.of("a"));
        bucket.put("sales/" + Manifest.tagged(Location.of(folder.url()), part), new byte[0]);

        OutputFolder.publish(folder, List.of(List.of(part)));

        assertThat(contents("sales")).containsExactly("a");
    }

    @Test
    void aMoveKeepsItsSourceUntilTheTargetIsComplete() throws IOException {
        put("a", "b", "c");
        bucket.refuse(request -> request.method().matches("COPY|PUT"), 200, "InternalError");
        assertThatThrownBy(() -> storage.move(BUCKET + "/a", BUCKET + "/free")).isInstanceOf(IOException.class);
        bucket.refuse(request -> request.method().equals("COPY"), 200, "InternalError");
        storage.move(BUCKET + "/b", BUCKET + "/c");

        assertThat(contents("*")).containsExactly("a", "b");
    }

    private void deleteSeals() throws IOException {
        for (String key : bucket.keys()) {
            if (key.contains("/._SUCCESS.")) {
                storage.delete(BUCKET + "/" + key);
            }
        }
    }

    private static String path(Random random, String choices) {
        String[] names = choices.split(" ");
        return random.ints(1 + random.nextInt(2), 0, names.length)
                .mapToObj(i -> names[i])
                .collect(Collectors.joining("/"));
    }

    private List<String> paths(String root, String pattern) throws IOException {
        try {
            return Listing.of(storage, root + pattern).files().stream()
                    .map(file -> file.url().substring(root.length()))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private static void write(boolean overwrite, String content) {
        try {
            OutputFolder folder = OutputFolder.open(BUCKET + "/lake/sales", overwrite);
            List<Part> parts = new ArrayList<>();
            for (int day = 0; day < 3; day++) {
                parts.add(folder.write("day=" + day + "/part.csv", StoreContract.of(content)));
            }
            OutputFolder.publish(folder, List.of(parts));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Each object holds its own key. */
    private void put(String... keys) {
        Arrays.stream(keys).forEach(key -> bucket.put(key, key.getBytes(UTF_8)));
    }

    private List<String> contents(String pattern) throws IOException {
        List<String> contents = new ArrayList<>();
        for (StoredFile file : storage.list(BUCKET + "/" + pattern)) {
            contents.add(new String(storage.read(file, 0, 100), UTF_8));
        }
        return contents;
    }
}
