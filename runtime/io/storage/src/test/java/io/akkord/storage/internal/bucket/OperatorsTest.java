package io.akkord.storage.internal.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class OperatorsTest {
    private final Service service =
            new Service("memory", Map.of("root", "/"), "a role", new Service.Rights("read", "list", "write", "delete"));

    private Operators with(String token) {
        return Operators.of(service, Map.of("root", "/", "session_token", token));
    }

    @Test
    void renewedKeysReplaceTheOperatorsOfTheFormerOnes() {
        Operators former = with("first");
        Operators.of(service, service.options());
        assertThat(with("first")).isSameAs(former);

        assertThat(with("second")).isNotSameAs(former);
        assertThat(with("first")).isNotSameAs(former);
    }
}
