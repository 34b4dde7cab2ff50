package io.akkord.execution.inline.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.EffectToken;
import io.akkord.api.Operation0;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MayWaitTest {
    static class Base {
        static int inherited() {
            return Session.current().compute(Task.literal(1));
        }
    }

    static final class Derived extends Base {}

    record Step() implements Operation0<Integer> {
        @Override
        public Integer apply() {
            return Base.inherited();
        }
    }

    static int recursive(int n) {
        return n == 0 ? EffectToken.current().task() : recursive(n - 1);
    }

    private static boolean mayWait(Operation0<?> operation) {
        ClassLoader loader = MayWaitTest.class.getClassLoader();
        return MayWait.of(
                new OperationEncoder(new ValueCodec(AllowList.everything(), loader))
                        .operation(operation, Task.Kind.CALL),
                loader);
    }

    @Test
    void aSessionIsFoundBehindCallsLambdasAndNewObjects() {
        assertThat(mayWait(Base::inherited)).isTrue();
        assertThat(mayWait(() -> Derived.inherited())).isTrue();
        assertThat(mayWait(() -> Optional.of(1).map(one -> Base.inherited()))).isTrue();
        assertThat(mayWait(new Step())).isTrue();
        assertThat(mayWait(() -> ((Operation0<?>) new Step()).apply())).isTrue();
    }

    @Test
    void otherOperationsOfTheSameClassDoNotWait() {
        assertThat(mayWait(() -> recursive(3))).isFalse();
        assertThat(mayWait(() -> Task.literal(1))).isFalse();
        assertThat(mayWait(System::nanoTime)).isFalse();
        assertThat(MayWait.of(OperationSpec.GATHERING, getClass().getClassLoader()))
                .isFalse();
    }
}
