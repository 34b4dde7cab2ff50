import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Operation1;
import io.akkord.api.Task;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.operation.OperationResolver;
import io.akkord.execution.value.ValueCodec;
import org.junit.jupiter.api.Test;

/** These classes have the shape that Java 25 gives a compact source file, which includes the unnamed package. */
final class CompactTest {

    int twice(int number) {
        return 2 * number;
    }

    @Test
    void theMethodsOfAClassWithoutFieldsAreOperations() throws Throwable {
        assertThat(call(this::twice)).isEqualTo(6);
        assertThat(call(number -> twice(number) + 1)).isEqualTo(7);
    }

    @Test
    void aClassWithFieldsIsRefusedWithAdvice() {
        assertThatThrownBy(() -> call(new Counting()::next))
                .hasMessageContaining("make the fields or the method static");
    }

    private static Object call(Operation1<Integer, Integer> operation) throws Throwable {
        ClassLoader loader = CompactTest.class.getClassLoader();
        ValueCodec codec = new ValueCodec(AllowList.everything(), loader);
        return new OperationResolver(AllowList.everything(), loader, codec)
                .resolve(new OperationEncoder(codec).operation(operation, Task.Kind.CALL))
                .invoke(new Object[] {3});
    }
}

final class Counting {
    private int count;

    int next(int step) {
        return count += step;
    }
}
