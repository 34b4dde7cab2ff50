package io.akkord.persistence.store;

import akka.pattern.CircuitBreakerOpenException;
import akka.persistence.RecoveryTimedOut;
import akka.protobufv3.internal.InvalidProtocolBufferException;
import io.akkord.persistence.schema.SchemaException;
import java.io.IOException;
import java.io.NotSerializableException;
import java.sql.SQLException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * Decides whether a failed read proves that the stored bytes are bad. That is so if the store reports corruption, or if it
 * delivered bytes that cannot be decoded. Any other failure of the store says nothing about the data.
 */
public final class ReadFailures {

    /** PostgreSQL's {@code data_corrupted}. A corrupt index is no damage of the events, because it can be rebuilt. */
    private static final String DATA_CORRUPTED = "XX001";

    /** LevelDB has no error codes. These are its words for wrong bytes, a truncated table and a lost table. */
    private static final Pattern LEVELDB_DAMAGE =
            Pattern.compile("Corruption: |\\.(sst|ldb)\\W+(Invalid argument|No such file)");

    private ReadFailures() {}

    /** Returns whether the failure or one of its causes proves damage. Otherwise the read should be repeated. */
    public static boolean isDamage(Throwable failure) {
        if (failure instanceof SchemaException
                || failure instanceof InvalidProtocolBufferException
                || failure instanceof NotSerializableException) {
            return true;
        }
        if (failure instanceof SQLException sql) {
            return DATA_CORRUPTED.equals(sql.getSQLState());
        }
        if (gaveNoAnswer(failure)) {
            return false;
        }
        if (failure.getCause() != null) {
            return isDamage(failure.getCause());
        }
        return !(failure instanceof IOException)
                || LEVELDB_DAMAGE.matcher(String.valueOf(failure.getMessage())).find();
    }

    /** Returns normally only if the failure {@linkplain #isDamage proves damage}. */
    public static void rethrowUnlessDamage(RuntimeException failure) {
        if (!isDamage(failure)) {
            throw failure;
        }
    }

    private static boolean gaveNoAnswer(Throwable failure) {
        return failure instanceof JournalUnavailableException
                || failure instanceof RecoveryTimedOut
                || failure instanceof CircuitBreakerOpenException
                || failure instanceof TimeoutException
                || failure instanceof RejectedExecutionException
                || failure instanceof CancellationException
                || failure instanceof InterruptedException
                || failure instanceof VirtualMachineError;
    }
}
