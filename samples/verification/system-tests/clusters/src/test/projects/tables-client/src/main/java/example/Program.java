package example;

import static io.akkord.table.Exprs.col;
import static io.akkord.table.Exprs.sum;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.table.CachedTable;
import io.akkord.table.JavaFunction;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.schema.TableException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

public class Program {
    enum Size {
        SMALL,
        LARGE
    }

    record Sale(String city, double price, Size size) {}

    record Total(String city, double gross) {}

    public static void main(String[] arguments) {
        String folder = arguments[1] + "/sales";
        try (Session akkord = Akkord.connect(arguments[0])) {
            Tables tables = Tables.in(akkord).withPartitionBytes(40);
            tables.of(List.of(
                            new Sale("Bonn", 1.5, Size.SMALL),
                            new Sale("Bonn", 2, Size.LARGE),
                            new Sale("Ulm", 4, Size.SMALL)))
                    .write()
                    .parquet(folder);
            Table sales = tables.parquet(folder);

            int factor = arguments.length;
            JavaFunction loud = tables.function(String.class, String.class, city -> city.toUpperCase(Locale.ROOT));
            JavaFunction gross = tables.function(Double.class, Size.class, Double.class, (net, size) -> net * factor);
            System.out.println(sales.groupBy(loud.apply(col("city")).as("city"))
                    .agg(sum(gross.apply(col("price"), col("size"))).as("gross"))
                    .orderBy("city")
                    .toList(Total.class));
            System.out.println(tables.of(sales.toBag(Sale.class).filter(sale -> sale.price() < 3), Sale.class)
                    .toList(Sale.class));

            try (CachedTable cached = sales.cache();
                    Stream<Sale> all = cached.stream(Sale.class)) {
                System.out.println(all.toList().size() + " " + cached.describe().count() + " " + cached.head(2).size());
            }

            JavaFunction number = tables.function(String.class, Integer.class, Integer::parseInt);
            System.out.println(
                    failure(sales.select(number.apply(col("city")))).getCause().getClass().getSimpleName());
            System.out.println(failure(sales.select("prize")).getMessage());
            System.out.println("refused: " + failure(tables.csv("other.csv")).getMessage().contains("akkord.files.allow"));
        }
    }

    private static TableException failure(Table table) {
        try {
            throw new AssertionError(table.rows());
        } catch (TableException expected) {
            return expected;
        }
    }
}
