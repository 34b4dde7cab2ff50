package io.akkord.samples.tables;

import static io.akkord.table.Exprs.by;
import static io.akkord.table.Exprs.col;
import static io.akkord.table.Exprs.desc;
import static io.akkord.table.Exprs.rank;
import static io.akkord.table.Exprs.sum;

import io.akkord.api.Session;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.util.List;

/** Finds what brings in most in each city, in CSV files with the columns {@code city, item, price, amount}. */
public final class BestSellers {
    public record Best(String city, String item, double revenue) {}

    private BestSellers() {}

    /** A run that was killed goes on under its name. */
    public static List<Best> run(Session akkord, String name, String files) {
        Table revenues = Tables.in(akkord)
                .csv(files)
                .groupBy("city", "item")
                .agg(sum(col("price").times(col("amount"))).as("revenue"));
        return revenues.with("rank", rank().over(by("city").orderBy(desc("revenue"))))
                .where("rank = 1")
                .orderBy("city", "item")
                .named(name)
                .toList(Best.class);
    }
}
