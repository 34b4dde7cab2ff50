package io.akkord.table.internal.source.json;

import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.cell.CellFormat;
import io.akkord.table.internal.source.cell.CellType;
import io.akkord.table.internal.source.cell.Convention;
import io.akkord.table.internal.value.SqlType;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Further options for the columns of JSON, which only the sampler needs.
 *
 * @param columns the only fields that are read; empty for all
 * @param maxDepth values at this depth stay JSON, where the fields of a row have the depth 1
 * @param maxFields objects with more different fields stay JSON
 */
record ShapeOptions(List<Shape> columns, int maxDepth, int maxFields) {
    private static final int USUAL_MAX_FIELDS = 200;

    static ShapeOptions of(GivenOptions options) {
        List<String> pairs = options.list("columns");
        if (pairs.size() % 2 != 0) {
            throw GivenOptions.wrong("columns", pairs.toString(), "like {id: 'INTEGER'}");
        }
        List<Shape> columns = IntStream.range(0, pairs.size() / 2)
                .mapToObj(i -> shape(
                        pairs.get(2 * i),
                        SqlType.parse(pairs.get(2 * i + 1).strip().replaceAll("(?i)\\bstruct\\s*\\(", "STRUCT("))))
                .toList();
        if (!options.flag("auto_detect").orElse(true) && columns.isEmpty()) {
            throw GivenOptions.wrong("auto_detect", "false", "true unless columns is given");
        }
        return new ShapeOptions(
                columns,
                limit(options, "maximum_depth", Integer.MAX_VALUE),
                limit(options, "map_inference_threshold", USUAL_MAX_FIELDS));
    }

    private static int limit(GivenOptions options, String name, int usual) {
        return options.text(name, "-1|\\d{1,9}", "a number, or -1 for no limit")
                .map(given -> given.equals("-1") ? Integer.MAX_VALUE : Integer.parseInt(given))
                .orElse(usual);
    }

    private static Shape shape(String name, SqlType type) {
        if (type.kind() == SqlType.Kind.LIST) {
            return new Shape(name, Shape.Kind.ARRAY, CellFormat.TEXT, List.of(shape("element", type.child(0))));
        }
        if (type.kind() == SqlType.Kind.STRUCT
                && type.names().size() == type.children().size()) {
            return new Shape(
                    name,
                    Shape.Kind.OBJECT,
                    new CellFormat(CellType.VARCHAR, Convention.NEUTRAL, "", true),
                    IntStream.range(0, type.names().size())
                            .mapToObj(i -> shape(type.names().get(i), type.child(i)))
                            .toList());
        }
        CellType scalar = CellType.of(type.text().replaceAll("\\s+", " "));
        return new Shape(
                name,
                scalar.name().equals("JSON") ? Shape.Kind.ANY : Shape.Kind.SCALAR,
                new CellFormat(scalar, scalar.isNumber() ? Convention.DECIMAL_POINT : Convention.NEUTRAL, "", false),
                List.of());
    }
}
