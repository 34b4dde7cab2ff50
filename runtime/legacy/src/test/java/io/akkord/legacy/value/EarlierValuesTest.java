package io.akkord.legacy.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Attributes;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.bag.internal.file.TextLines;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Target;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.svm.LinearSvm;
import io.akkord.learn.svm.Svm;
import io.akkord.learn.tree.Boosting;
import io.akkord.learn.tree.Forest;
import io.akkord.learn.tree.TreeModel;
import io.akkord.learn.tree.internal.lightgbm.Objective;
import io.akkord.legacy.Release;
import io.akkord.legacy.text.GuessedText;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class EarlierValuesTest {

    private static final ValueCodec CODEC =
            new ValueCodec(AllowList.everything(), EarlierValuesTest.class.getClassLoader());

    @Test
    void aStatusOfRelease03HasItsAttributesInItsMessage() {
        GraphStatus status = new GraphStatus(
                GraphId.of("g"),
                GraphStatus.State.RUNNING,
                1,
                0,
                0,
                0,
                0,
                0,
                1,
                0,
                Optional.of("paused by Ada Lovelace at 1970-01-01T00:01:00Z; akkord resume continues it"),
                Attributes.NONE.with(GraphStatus.PAUSED_SINCE, Instant.ofEpochSecond(60)));
        byte[] stored = HexFormat.of()
                .parseHex("310019696f2e616b6b6f72642e6170692e47726170685374617475735593fdb9310015696f2e616b6b6f7264"
                        + "2e6170692e47726170684964a076e3db0a016730001f696f2e616b6b6f72642e6170692e4772617068537461"
                        + "747573245374617465000000000752554e4e494e4706020600060006000600060007020600270a4a70617573"
                        + "656420627920416461204c6f76656c61636520617420313937302d30312d30315430303a30313a30305a3b20"
                        + "616b6b6f726420726573756d6520636f6e74696e756573206974");

        assertThat(CODEC.decode(stored)).isEqualTo(status);
        assertThat(CODEC.forGraph(Release.V0_3.conventions()).encode(status)).isEqualTo(stored);
    }

    @ParameterizedTest
    @EnumSource
    void onlyTheGraphsOfRelease04KnowThatUtf8WasAskedFor(Release release) {
        TextLines asked = new TextLines(Optional.of("UTF-8"));

        assertThat(CODEC.decode(CODEC.forGraph(release.conventions()).encode(asked)))
                .isEqualTo(release == Release.V0_4 ? asked : new TextLines(Optional.of(GuessedText.NAME)));
    }

    static Stream<Object> changedRecords() {
        Layout layout = Layout.ofShape(1);
        Target target = Target.number("y");
        return Stream.of(
                Forest.ofTrees(3),
                Forest.ofTrees(3).withLeaves(4096).withShardBytes(32 << 20),
                Forest.ofTrees(3).withLeaves(7).withShardBytes(4096),
                Boosting.ofRounds(3),
                Boosting.ofRounds(3).withStretch(100).withCategories("city"),
                Boosting.ofRounds(3).withStretch(2).withShardBytes(4096),
                Svm.rbf().withCascade(),
                Svm.rbf().withCascade().withShardRows(5000),
                LinearSvm.ofCost(2).withShardBytes(4096),
                LogisticRegression.ofCost(2).withShardBytes(4 << 20),
                new TreeModel(layout, target, true, List.of()),
                new TreeModel(layout, target, true, List.of(), Objective.usualFor(target, true), 3, Optional.empty()),
                new Dataset(layout, target, List.of(), List.of(), Optional.empty(), false),
                new Dataset(
                        layout,
                        target,
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        Optional.of("one class"),
                        Optional.of(List.of("id")),
                        false));
    }

    @ParameterizedTest
    @MethodSource("changedRecords")
    void aRecordThatHasChangedKeepsItsContentInAGraphOfRelease04(Object record) {
        byte[] stored = CODEC.forGraph(Release.V0_4.conventions()).encode(record);

        assertThat(stored).isNotEqualTo(CODEC.encode(record));
        assertThat(CODEC.decode(stored)).isEqualTo(record);
    }
}
