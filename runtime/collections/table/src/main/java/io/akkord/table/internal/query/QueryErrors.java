package io.akkord.table.internal.query;

import io.akkord.api.AkkordException;
import io.akkord.api.QuarantinedException;
import io.akkord.api.RemoteException;
import io.akkord.table.internal.source.sql.VirtualColumns;
import io.akkord.table.schema.TableException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a user is told of a failed task. The engine speaks of statements that the user has not written, and advises what cannot be done here. */
public final class QueryErrors {
    private record Rewrite(Pattern engines, String ours) {
        Rewrite(String engines, String ours) {
            this(Pattern.compile(engines, Pattern.DOTALL), ours);
        }
    }

    private static final List<Rewrite> REWRITES = List.of(
            new Rewrite("^(?!Parser)(.*?)\\s*\\nLINE \\d+:.*", "$1"),
            new Rewrite(
                    VirtualColumns.NOT_FOUND + ".*",
                    "$0\nTo get this column of files, read them with the option $1 = true"),
            new Rewrite("(when casting from source column .*)#\\d+$", "$1"),
            new Rewrite(
                    "(exists in the \\w+ extension)\\..*",
                    "$1; workers load no extension, so use a Java function or a bag"),
            new Rewrite(
                    "^Catalog Error: Table with name (.*) does not exist!.*",
                    "there is no table $1; to read a file, put its name in single quotes"),
            new Rewrite(
                    "^Binder Error: No function matches .*?java_\\w+_stub\"?(\\(.*?\\))'.*?_stub\"?\\(col0 ([^,]+)"
                            + "(?:(, )col1 ([^,]+))?(?:(, )col2 ([^,]+))?.*",
                    "a Java function that takes ($2$3$4$5$6) is called with $1, and such values may not fit; declare"
                            + " matching parameters, such as Long for BIGINT or Double for DOUBLE, or cast the arguments"),
            new Rewrite(", or SET \\w+=.*", "."),
            new Rewrite(
                    "^Permission Error: Cannot access \\w+ (\".*\") - file system operations are disabled.*",
                    "this function cannot read $1; name files after FROM, or in read_csv, read_json or read_parquet"),
            new Rewrite(
                    "^Invalid Input Error: Values were not provided for the following parameters.*",
                    "the query has ? or \\$1 for a value; write {0}, {1} and so on"),
            new Rewrite(
                    "^Catalog Error: Table Function with name getvariable .*",
                    "a value cannot be used as a table; write the file name in the query, or pass a Table"),
            new Rewrite(
                    "^.*TIMESTAMPTZ_NS.*",
                    "$0\nAn Instant with nanoseconds is a TIMESTAMPTZ_NS, for which DuckDB has limited support; use"
                            + " truncatedTo(ChronoUnit.MICROS)"));

    private QueryErrors() {}

    public static String of(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof SQLException) {
            for (Rewrite rewrite : REWRITES) {
                message = rewrite.engines().matcher(message).replaceFirst(rewrite.ours());
            }
            return message;
        } else if (cause instanceof QuarantinedException) {
            return "a task of the query has failed: " + message;
        }
        boolean isOnlyAName = cause instanceof FileSystemException && !message.contains(": ");
        boolean isForUsers =
                cause instanceof AkkordException || cause instanceof IOException || cause instanceof RemoteException;
        return isForUsers && !isOnlyAName ? message : cause.toString();
    }

    /** Of all I/O errors, only a missing file proves that a query is broken. */
    public static boolean isUnreachable(TableException failure) {
        List<Throwable> causes = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .toList();
        return causes.stream().anyMatch(IOException.class::isInstance)
                && causes.stream()
                        .noneMatch(cause ->
                                cause instanceof NoSuchFileException || cause instanceof FileNotFoundException);
    }
}
