package example;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.table.Tables;
import java.nio.file.Files;
import java.nio.file.Path;

public class Program {
    record Total(String city, double price) {}

    public static void main(String[] arguments) throws Exception {
        Files.writeString(Path.of("sales.csv"), "city,price\nBonn,1.5\nBonn,2\n");
        try (Session akkord = Akkord.local()) {
            Tables tables = Tables.in(akkord);
            tables.csv("sales.csv").write().file("sales.json.zst");
            System.out.println(tables.sql("select city, sum(price) as price from 'sales.json.zst' group by city")
                    .toList(Total.class));
        }
    }
}
