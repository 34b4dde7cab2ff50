package io.akkord.table.internal.source.parquet;

import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.TableException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.HexFormat;
import org.duckdb.DuckDBFunctions;
import org.duckdb.DuckDBScalarFunctionBuilder;
import org.jspecify.annotations.Nullable;

/** Decodes decimals of more than 38 digits in Java. The engine rounds them to doubles, and gives NaN for some lengths. */
final class WideDecimals {
    static final int MAX_PRECISION = 38;

    private static final String FUNCTION = "akkord_wide_decimal";
    private static final int KEPT_SCALE = 20;
    private static final int MAX_SCALE = 1_000;

    private WideDecimals() {}

    /** Returns the type of such a column. It gives up places beyond the twentieth before it gives up integer digits. */
    static String type(int precision, int scale) {
        return "DECIMAL(" + MAX_PRECISION + ","
                + Math.min(scale, Math.max(KEPT_SCALE, MAX_PRECISION - (precision - scale))) + ")";
    }

    /** Returns SQL for the exact digits of a two's complement, without trailing zeros. */
    static String text(String bytes, int scale) {
        if (scale < 0 || scale > MAX_SCALE) {
            throw new TableException("A decimal column has " + scale + " places, and the limit is " + MAX_SCALE);
        }
        return FUNCTION + "(hex(" + bytes + "), " + scale + ")";
    }

    static void register(Workspace workspace) throws SQLException {
        workspace.onceInEngine(FUNCTION, () -> {
            try (DuckDBScalarFunctionBuilder builder = DuckDBFunctions.scalarFunction()) {
                builder.withName(FUNCTION)
                        .withParameters(String.class, Integer.class)
                        .withReturnType(String.class)
                        .withFunction((@Nullable String hex, Integer scale) -> hex == null
                                ? null
                                : new BigDecimal(new BigInteger(HexFormat.of().parseHex(hex)), scale)
                                        .stripTrailingZeros()
                                        .toPlainString())
                        .register(workspace.connection());
            }
        });
    }
}
