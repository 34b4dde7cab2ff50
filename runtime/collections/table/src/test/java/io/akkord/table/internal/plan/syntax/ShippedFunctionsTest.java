package io.akkord.table.internal.plan.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.internal.engine.Workspace;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShippedFunctionsTest {
    @Test
    void theShippedListOfAggregatesAndVolatileFunctionsIsThatOfTheEngine() throws Exception {
        try (Workspace workspace = Workspace.forPlanning()) {
            assertThat(new Dialect(workspace).shippedFunctions().orElse(List.of()))
                    .containsExactlyInAnyOrderElementsOf(workspace.query(Dialect.FUNCTIONS, row -> row.getString(1)));
        }
    }
}
