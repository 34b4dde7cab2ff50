package io.akkord.table.internal.delta;

import io.delta.kernel.defaults.engine.DefaultExpressionHandler;
import io.delta.kernel.defaults.engine.DefaultFileSystemClient;
import io.delta.kernel.engine.Engine;
import io.delta.kernel.engine.ExpressionHandler;
import io.delta.kernel.engine.FileSystemClient;
import io.delta.kernel.engine.JsonHandler;
import io.delta.kernel.engine.ParquetHandler;
import java.util.Optional;

/**
 * The kernel's default engine, without its Parquet reader, which needs Hadoop.
 *
 * @param checkpoints needed only to replay a log
 */
record KernelEngine(DeltaLog log, Optional<Checkpoints> checkpoints) implements Engine {
    @Override
    public ExpressionHandler getExpressionHandler() {
        return new DefaultExpressionHandler();
    }

    @Override
    public JsonHandler getJsonHandler() {
        return new LogActions(log, log.spellings());
    }

    @Override
    public FileSystemClient getFileSystemClient() {
        return new DefaultFileSystemClient(new KernelFiles(log));
    }

    @Override
    public ParquetHandler getParquetHandler() {
        return checkpoints.orElseThrow();
    }
}
