package io.akkord.execution.failure;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.RemoteException;
import io.akkord.api.TaskFailedException;
import io.akkord.core.graph.Conventions;
import io.akkord.core.message.Failure;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.task.Failures;
import io.akkord.execution.value.ValueCodec;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.time.format.DateTimeParseException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExceptionFieldsTest {
    private static final ValueCodec CODEC = codec(AllowList.everything());

    record Order(String item, List<Integer> amounts) {}

    static class Declined extends RuntimeException {
        final int code;

        Declined(String message) {
            this(message, 0);
        }

        Declined(String message, int code) {
            super(message);
            this.code = code;
        }
    }

    static final class OrderDeclined extends Declined {
        final Order order;
        final Throwable reason;

        OrderDeclined(Order order, Throwable reason) {
            super("no funds", 51);
            this.order = order;
            this.reason = reason;
            initCause(reason);
        }

        @Override
        public String getMessage() {
            return order.item() + ": " + super.getMessage();
        }
    }

    static final class Holding extends RuntimeException {
        final Object held;

        Holding(String message) {
            this(message, null);
        }

        Holding(String message, Object held) {
            super(message);
            this.held = held;
        }
    }

    static final class DriverException extends SQLException {
        final String table;

        DriverException(String table) {
            super("duplicate key", "23505", 7);
            this.table = table;
        }
    }

    static final class Coded extends RuntimeException {
        Coded(int code) {
            super("code " + code);
        }
    }

    private static ValueCodec codec(AllowList allowed) {
        return new ValueCodec(allowed, ExceptionFieldsTest.class.getClassLoader()).forGraph(Conventions.DEFAULT);
    }

    private static Throwable there(Throwable thrown) {
        return Failures.toThrowable(Failures.of(thrown, CODEC), CODEC);
    }

    @Test
    void anExceptionArrivesWithItsFieldsItsMessageAndItsCauses() {
        Order order = new Order("tea", List.of(1, 2));

        assertThat(there(new OrderDeclined(order, new Declined("by the bank", 5))))
                .isInstanceOfSatisfying(OrderDeclined.class, back -> {
                    assertThat(back.code).isEqualTo(51);
                    assertThat(back.order).isEqualTo(order);
                    assertThat(back).hasMessage("tea: no funds");
                    assertThat(back.reason)
                            .isSameAs(back.getCause())
                            .hasFieldOrPropertyWithValue("code", 5)
                            .hasMessage("by the bank");
                    assertThat(back.getStackTrace())
                            .noneMatch(frame -> frame.getClassName().startsWith("#"));
                });
        assertThat(there(new Coded(3))).isInstanceOf(Coded.class).hasMessage("code 3");
    }

    @Test
    void exceptionsOfTheJdkKeepWhatTheirAccessorsGive() {
        assertThat(there(new DriverException("orders")))
                .isInstanceOfSatisfying(
                        DriverException.class,
                        back -> assertThat(
                                        List.of(back.getMessage(), back.getSQLState(), back.getErrorCode(), back.table))
                                .containsExactly("duplicate key", "23505", 7, "orders"));
        assertThat(there(new NoSuchFileException("a", "b", "gone")))
                .isInstanceOfSatisfying(
                        NoSuchFileException.class,
                        back -> assertThat(List.of(back.getFile(), back.getOtherFile(), back.getReason()))
                                .containsExactly("a", "b", "gone"));
        assertThat(there(new DateTimeParseException("bad", "2025-13", 5, new ArithmeticException())))
                .hasFieldOrPropertyWithValue("errorIndex", 5)
                .hasCauseInstanceOf(ArithmeticException.class);
        assertThat(there(new SocketTimeoutException("late")))
                .isInstanceOf(SocketTimeoutException.class)
                .hasMessage("late");
        assertThat(there(new InvocationTargetException(new Coded(1))))
                .isInstanceOf(InvocationTargetException.class)
                .hasCauseInstanceOf(Coded.class);
    }

    @Test
    void theRuntimesOwnExceptionsKeepTheirFieldsWithoutBeingAllowed() {
        Throwable thrown =
                new TaskFailedException("key", "node", 2, List.of("input"), new RemoteException("a.Gone", "lost"));

        Throwable back = Failures.toThrowable(Failures.of(thrown, CODEC), codec(AllowList.of(List.of())));

        assertThat(back).hasMessage(thrown.getMessage()).hasFieldOrPropertyWithValue("inputs", List.of("input"));
        assertThat(back.getCause()).hasMessage("a.Gone: lost");
    }

    @Test
    void fieldsThatCannotTravelGiveARemoteExceptionAlsoInline() {
        for (Object held : List.of(new Thread(), new byte[100_000])) {
            Throwable thrown = new Holding("held", held);

            assertThat(there(thrown))
                    .isInstanceOf(RemoteException.class)
                    .hasMessage(Holding.class.getName() + ": held");
            assertThat(Failures.asFromWorker(new IOException(thrown), CODEC)).hasCauseInstanceOf(RemoteException.class);
        }
        Throwable travels = new Holding("held", 1);
        assertThat(Failures.asFromWorker(travels, CODEC)).isSameAs(travels);
    }

    @Test
    void neitherTheExceptionNorAFieldIsMadeOfAClassThatIsNotAllowed() {
        Failure failure = Failures.of(new Holding("held", new Order("tea", List.of())), CODEC);

        for (Class<?> only : List.of(Holding.class, Order.class)) {
            assertThat(Failures.toThrowable(failure, codec(AllowList.of(List.of(only.getName())))))
                    .isInstanceOf(RemoteException.class);
        }
        assertThat(Failures.toThrowable(
                        failure, codec(AllowList.of(List.of(Holding.class.getName(), Order.class.getName())))))
                .isInstanceOf(Holding.class);
    }

    @Test
    void aLongChainOfLargeExceptionsFitsInto64KiB() {
        Throwable thrown = null;
        for (int i = 0; i < 30; i++) {
            thrown = new Holding("\u4E00".repeat(2_000), new byte[11_000 >> i / 2]).initCause(thrown);
        }

        int bytes = 0;
        for (List<Failure> next = List.of(Failures.of(thrown, CODEC));
                !next.isEmpty();
                next = next.get(0).causes()) {
            bytes += (next.get(0) + String.join("", next.get(0).stack())).getBytes(StandardCharsets.UTF_8).length;
        }
        assertThat(bytes).isBetween(15_000, 64 * 1024);
    }
}
