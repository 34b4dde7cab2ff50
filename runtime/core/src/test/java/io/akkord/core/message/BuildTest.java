package io.akkord.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BuildTest {

    @Test
    void buildsOfOneProtocolFitWhateverTheirReleasesAre() {
        assertThat(new Build(3, "1.2").refusal("this node", "the other one", new Build(3, "4.5")))
                .isEmpty();
        assertThat(new Build(1, "1.2").refusal("this node", "the other one", Build.SILENT))
                .isEmpty();
    }

    @Test
    void othersRefuseEachOtherByNameAndSayWhatToDo() {
        Build early = new Build(2, "1.2");
        Build late = new Build(3, "4.5");
        assertThat(early.refusal("this client", "the cluster at a:1", late))
                .hasValueSatisfying(why -> assertThat(why)
                        .startsWith(
                                "this client is Akkord 1.2 (protocol 2), but the cluster at a:1 is Akkord 4.5 (protocol 3)")
                        .contains("use the release that the cluster runs", "take a backup, stop all nodes"));
        assertThat(late.refusal("this client", "the cluster at a:1", early)).isPresent();
        assertThat(late.refusal("this node", "the other one", Build.SILENT))
                .hasValueSatisfying(why -> assertThat(why).contains("the other one is Akkord (protocol 1)"));
    }
}
