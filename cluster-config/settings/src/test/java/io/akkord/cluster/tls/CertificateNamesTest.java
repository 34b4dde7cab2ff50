package io.akkord.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateNamesTest {

    private final CertificateNames names =
            new CertificateNames(List.of("One.example", "*.nodes.example", "10.0.0.1", "0:0:0:0:0:0:0:1"));

    @Test
    void aHostIsCoveredHoweverItIsWritten() {
        assertThat(List.of("one.example", "one.example.", "a.nodes.example", "10.0.0.1", "::1"))
                .allMatch(names::mayCover);
    }

    @Test
    void otherHostsAreNot() {
        assertThat(List.of("two.example", "nodes.example", "one", "10.0.0.2", "::2"))
                .noneMatch(names::mayCover);
    }

    @Test
    void withoutNamesOfHostsTheSubjectMayBeOne() {
        assertThat(new CertificateNames(List.of("10.0.0.1")).mayCover("one.example"))
                .isTrue();
    }
}
