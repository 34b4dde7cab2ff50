package io.akkord.samples.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.WorkflowReplayer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StoredWorkflowsTest {

    static List<String> kinds() {
        return StoredWorkflows.KINDS;
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void aWorkflowOfRelease04ThatHasCalledALibraryIsReplayedUpToItsWait(String kind) {
        Path export = Path.of("src/test/resources/stored-workflows", kind + ".akkord");

        assertThat(WorkflowReplayer.create().replayExports(List.of(export)))
                .isEqualTo(new WorkflowReplayer.Report(1, List.of()));
    }
}
