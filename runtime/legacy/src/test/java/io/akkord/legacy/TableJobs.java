package io.akkord.legacy;

import io.akkord.api.Session;
import io.akkord.array.Chunked;
import io.akkord.array.Create;
import io.akkord.array.NumpyFiles;
import io.akkord.array.ZarrArrays;
import io.akkord.bag.Bags;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.format.FileOptions;
import io.akkord.table.format.JsonOptions;
import io.akkord.table.format.Option;
import io.akkord.table.format.ParquetOptions;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Jobs of tables, bags and arrays whose calls in release 0.4 are in {@code calls-0.4.txt}. */
final class TableJobs {

    private static final String DATA = "/tmp/akkord-jobs/";
    private static final String TEXT =
            "sample_size=20000 max_line_size=9000 compression=auto allow_empty=false file_row_number=false date_order=dmy types=id,INTEGER union_by_name=true encoding=latin-1";
    private static final String OF_LISTING =
            " ignore_errors=1 rejects_limit=5 files_to_sniff=2 filename=source hive_partitioning=true hive_types=year,INTEGER hive_types_autocast=false";

    public record Person(int id, String name) {}

    private final Map<String, Consumer<Session>> jobs = new LinkedHashMap<>();

    private TableJobs() {
        query("csv", tables -> tables.csv(DATA + "people.csv"));
        query(
                "csv-with-components",
                tables -> tables.csv(
                        DATA + "people.csv",
                        with(
                                CsvOptions.DEFAULT,
                                TEXT
                                        + " delim=; quote=' escape=\\ comment=# trim=false header=true skip=0 skip_footer=0 names=id,name nullstr=NA allow_quoted_nulls=false null_padding=true keep_empty_rows=true auto_detect=true new_line=\\n parallel=false buffer_size=9 decimal_separator=. thousands=' all_varchar=false date_format=%d.%m.%Y timestamp_format=%d.%m.%Y_%H filename=true hive_partitioning=true")));
        query(
                "csv-with-extras",
                tables -> tables.csv(
                        DATA + "year=2024/*.csv",
                        with(
                                CsvOptions.DEFAULT,
                                "delim=|| strict_mode=true force_not_null=name auto_type_candidates=BIGINT types_by_position=INTEGER sample_size=-1"
                                        + OF_LISTING)));
        query(
                "csv-with-other-names",
                tables -> tables.csv(
                        DATA + "people.csv", with(CsvOptions.DEFAULT, "normalize_names=true sample_size=7")));
        query("json", tables -> tables.json(DATA + "people.json"));
        query(
                "json-with-components",
                tables -> tables.json(
                        DATA + "people.json",
                        with(
                                JsonOptions.DEFAULT,
                                TEXT
                                        + " convert_strings_to_integers=false field_appearance_threshold=0 geojson=false")));
        query(
                "json-with-extras",
                tables -> tables.json(
                        DATA + "year=2024/*.json",
                        with(
                                JsonOptions.DEFAULT,
                                "format=nd records=true array=false maximum_depth=3 map_inference_threshold=9 auto_detect=true columns=id,INTEGER,name,VARCHAR"
                                        + OF_LISTING)));
        query(
                "json-of-known-columns",
                tables -> tables.json(DATA + "people.json", with(JsonOptions.DEFAULT, "sample_size=1"))
                        .select("id"));
        query(
                "parquet",
                tables -> tables.parquet(DATA + "people.parquet", with(ParquetOptions.DEFAULT, "union_by_name=true")));
        query(
                "parquet-with-options",
                tables -> tables.parquet(
                        DATA + "people.parquet",
                        with(ParquetOptions.DEFAULT, "file_row_number=true compression=zstd types=id,BIGINT")));
        query("repartitioned", tables -> tables.parquet(DATA + "people.parquet").repartition(3, "name"));
        query("avro", tables -> tables.avro(DATA + "people.avro"));
        query("jdbc", tables -> tables.jdbc("jdbc:postgresql://localhost/shop", "SELECT id FROM people"));
        query(
                "sql",
                tables -> tables.sql("SELECT id FROM '" + DATA + "people.csv', read_json('" + DATA
                        + "people.json', maximum_depth = 2) j(n, m), glob('" + DATA + "*.csv'), parquet_schema('" + DATA
                        + "people.parquet')"));
        jobs.put(
                "lines",
                session -> Bags.in(session)
                        .lines(DATA + "people.csv")
                        .map(String::strip)
                        .distinct()
                        .count());
        jobs.put(
                "lines-in-utf-8",
                session -> Bags.in(session)
                        .lines(DATA + "people.csv", StandardCharsets.UTF_8)
                        .count());
        jobs.put(
                "lines-in-latin-1",
                session -> Bags.in(session)
                        .lines(DATA + "people.csv", StandardCharsets.ISO_8859_1)
                        .count());
        jobs.put(
                "json-lines",
                session -> Bags.in(session)
                        .jsonLines(DATA + "people.json", Person.class)
                        .count());
        jobs.put(
                "json-documents",
                session -> Bags.in(session)
                        .json(DATA + "people.json", Person.class)
                        .count());
        Chunked squares = Create.arange(9).square();
        jobs.put("array", session -> squares.sum().compute(session));
        jobs.put("zarr", session -> session.compute(ZarrArrays.saving(squares, DATA + "squares.zarr", 3)));
        jobs.put(
                "stack",
                session -> session.compute(
                        NumpyFiles.savingStack(squares, DATA + "squares").getFirst()));
    }

    static Map<String, Consumer<Session>> all() {
        return new TableJobs().jobs;
    }

    private void query(String name, Function<Tables, Table> table) {
        jobs.put(
                name,
                session -> table.apply(Tables.in(session).onGuess(_ -> {}))
                        .where("id > 0 AND id IS NOT NULL")
                        .count());
    }

    /** @param given has words such as {@code names=id,name} */
    static <O extends FileOptions<O>> O with(O none, String given) {
        O all = none;
        for (String[] option :
                Stream.of(given.split(" ")).map(word -> word.split("=", 2)).toList()) {
            all = all.with(new Option(option[0], List.of(option[1].split(","))));
        }
        return all;
    }
}
