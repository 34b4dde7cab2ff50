package io.akkord.samples.together;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.Session;
import org.junit.jupiter.api.Test;

class InvoicesTest {

    @Test
    void theNumbersGoOnFromGraphToGraph() {
        try (Session akkord = Akkord.inline()) {
            assertThat(akkord.compute(Invoices.invoice(7))).isEqualTo("1: customer 7");
            assertThat(akkord.compute(Invoices.invoice(9))).isEqualTo("2: customer 9");
        }
    }
}
