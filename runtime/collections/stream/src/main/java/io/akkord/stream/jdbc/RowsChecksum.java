package io.akkord.stream.jdbc;

import io.akkord.stream.jdbc.RowsMemo.Counted;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Counts rows together with a checksum of their growing column, which shows that a late row has taken the place of a deleted one.
 * The checksum is the sum of the squares modulo a prime, so those of adjoining ranges can be added. PostgreSQL and MySQL compute it
 * themselves, and other databases send the values.
 */
final class RowsChecksum {

    private static final int PRIME = Integer.MAX_VALUE;

    private RowsChecksum() {}

    static int plus(int one, int other) {
        return (int) (((long) one + other) % PRIME);
    }

    static Counted count(TablePoll poll, long from, long to) throws SQLException {
        if (from >= to) {
            return new Counted(from, to, poll.count(from, to));
        }
        Optional<String> number = exactNumber(poll);
        return number.isPresent()
                ? poll.askBetween(
                        "count(*), sum(" + number.get() + " * " + number.get() + ")",
                        from,
                        to,
                        result -> ofAggregate(from, to, result))
                : poll.askBetween(poll.offsetColumns(), from, to, rows -> ofValues(poll, from, to, rows));
    }

    /** An expression for the growing column whose square does not overflow. */
    private static Optional<String> exactNumber(TablePoll poll) {
        boolean isNumber = poll.scale() == OffsetType.NUMBER;
        String pattern = switch (poll.dialect()) {
            case POSTGRESQL -> isNumber ? "%s::numeric" : "(extract(epoch FROM %s) * 1000000)::bigint::numeric";
            case MYSQL ->
                isNumber
                        ? "CAST(%s AS DECIMAL(20))"
                        : "CAST(TIMESTAMPDIFF(MICROSECOND, '1970-01-01', %s) AS DECIMAL(20))";
            default -> "";
        };
        return pattern.isEmpty() ? Optional.empty() : Optional.of(pattern.formatted(poll.column()));
    }

    private static Counted ofAggregate(long from, long to, ResultSet result) throws SQLException {
        BigDecimal sum = result.next() ? result.getBigDecimal(2) : null;
        return sum == null
                ? new Counted(from, to, 0)
                : new Counted(
                        from,
                        to,
                        result.getLong(1),
                        Optional.of(sum.toBigInteger()
                                .mod(BigInteger.valueOf(PRIME))
                                .intValue()));
    }

    private static Counted ofValues(TablePoll poll, long from, long to, ResultSet rows) throws SQLException {
        long count = 0;
        int sum = 0;
        for (; rows.next(); count++) {
            long rest = Math.floorMod(poll.offsetOf(rows), PRIME);
            sum = plus(sum, (int) (rest * rest % PRIME));
        }
        return new Counted(from, to, count, count == 0 ? Optional.empty() : Optional.of(sum));
    }
}
