package io.akkord.table.internal.delta;

import io.akkord.table.engine.Workspace;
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
 * @param workspace needed only to read checkpoints
 */
record KernelEngine(DeltaLog log, Optional<Workspace> workspace) implements Engine {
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
        return new Checkpoints(log, workspace.orElseThrow());
    }
}
