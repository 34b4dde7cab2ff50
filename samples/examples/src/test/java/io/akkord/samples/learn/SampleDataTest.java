package io.akkord.samples.learn;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.data.Dataset;
import org.junit.jupiter.api.Test;

class SampleDataTest {
    @Test
    void eachHasTheClassesThatItsMakersCounted() {
        try (Session session = new InlineSession()) {
            assertThat(SampleData.named("wine").in(session).counts()).containsExactly(59L, 71L, 48L);
            Dataset tumours = SampleData.named("breast-cancer").in(session);
            assertThat(tumours.target().classes()).containsExactly("benign", "malignant");
            assertThat(tumours.counts()).containsExactly(357L, 212L);
            Dataset digits = SampleData.DIGITS.in(session);
            assertThat(digits.count()).isEqualTo(1797);
            assertThat(digits.layout().shape()).containsExactly(1, 8, 8);
        }
    }
}
