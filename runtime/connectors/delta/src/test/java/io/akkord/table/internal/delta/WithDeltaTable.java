package io.akkord.table.internal.delta;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** A session and a directory for a table, whose log a test may write by hand. */
abstract class WithDeltaTable {
    static final String PROTOCOL =
            "{'protocol':{'minReaderVersion':3,'minWriterVersion':7,'readerFeatures':['%1$s'],'writerFeatures':['%1$s']}}";

    @TempDir
    Path folder;

    final Session session = new InlineSession();
    final Tables tables = Tables.in(session).withPartitionBytes(30_000);
    private int commits;

    @AfterEach
    void close() {
        session.close();
    }

    List<Object> texts(Table table) {
        return tables.sql("SELECT t::VARCHAR FROM {0} t", table).rows().stream()
                .<Object>map(row -> row.values().get(0))
                .toList();
    }

    /** Runs a query with the table at {@code {0}}, and returns each row as the list of its values. */
    List<String> rows(String url, String sql) {
        return tables.sql(sql, tables.delta(url)).rows().stream()
                .map(row -> row.values().toString())
                .toList();
    }

    List<String> rows(String url) {
        return rows(url, "FROM {0} ORDER BY ALL");
    }

    /** In the actions, an apostrophe stands for a quote, and a backtick for an escaped one. */
    void commit(String... actions) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("_delta_log")).resolve("%020d.json".formatted(commits++)),
                String.join("\n", actions).replace('\'', '"').replace("`", "\\\""));
    }

    static String metadata(String configuration, String... fields) {
        return "{'metaData':{'id':'t','format':{'provider':'parquet','options':{}},'partitionColumns':[],'configuration':{"
                + configuration + "},'schemaString':'{`type`:`struct`,`fields`:[" + String.join(",", fields) + "]}'}}";
    }

    static String field(String name, String type, int id) {
        return "{`name`:`%s`,`type`:`%s`,`nullable`:true,`metadata`:{`delta.columnMapping.id`:%d,`delta.columnMapping.physicalName`:`p%d`}}"
                .formatted(name, type, id, id);
    }

    String add(String name, String select, String more) throws Exception {
        try (Workspace workspace = Workspace.open()) {
            workspace.execute("COPY (" + select + ") TO " + Sql.text(folder.resolve(name))
                    + " (FIELD_IDS 'auto', ROW_GROUP_SIZE 2048)");
        }
        return "{'add':{'path':'%s','partitionValues':{},'size':%d,'modificationTime':1,'dataChange':true%s}}"
                .formatted(name, Files.size(folder.resolve(name)), more);
    }

    /** A file with one deletion vector, as the protocol lays it out. */
    static byte[] vector(long[] positions) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(Integer.reverseBytes(1_681_511_377));
        Roaring64NavigableMap.bitmapOf(positions).serializePortable(out);
        CRC32 checksum = new CRC32();
        checksum.update(bytes.toByteArray());
        return ByteBuffer.allocate(bytes.size() + 9)
                .put((byte) 1)
                .putInt(bytes.size())
                .put(bytes.toByteArray())
                .putInt((int) checksum.getValue())
                .array();
    }
}
