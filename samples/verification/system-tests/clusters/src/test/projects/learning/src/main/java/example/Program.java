package example;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.image.Images;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import io.akkord.learn.Datasets;
import io.akkord.learn.data.Split;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.network.Network;
import io.akkord.learn.network.Optimiser;
import io.akkord.table.Tables;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Uses DuckDB, OpenCV, OpenBLAS, libtorch and ONNX Runtime. */
public class Program {
    record Total(String city, double price) {}

    public static void main(String[] arguments) throws Exception {
        Files.writeString(Path.of("sales.csv"), "city,price\nBonn,1.5\nBonn,2\n");
        try (Session akkord = Akkord.local()) {
            System.out.println(Tables.in(akkord)
                    .sql("select city, sum(price) as price from read_csv('sales.csv', header = true) group by city")
                    .toList(Total.class));

            akkord.compute(Images.of(Map.of("night", Task.literal(Raster.black(64, 48, 3))))
                    .with(new ImageStep.Grey())
                    .saving(Path.of("album"), "png"));
            System.out.println("image saved: " + Files.exists(Path.of("album/night.png")));

            double[][] points = new double[200][];
            String[] sides = new String[200];
            for (int i = 0; i < 200; i++) {
                points[i] = new double[] {i % 2 == 0 ? -1 : 1, i / 200.0};
                sides[i] = i % 2 == 0 ? "left" : "right";
            }
            Split split = Datasets.in(akkord).of(points).classes(sides).split(0.2, 1);
            Network network = Network.dense(8).withOptimiser(Optimiser.adam(0.05)).withEpochs(10);
            Evaluation evaluation = akkord.compute(Evaluation.of(network.fit(split.training()), split.test()));
            System.out.println("accuracy: " + evaluation.accuracy());
        }
    }
}
