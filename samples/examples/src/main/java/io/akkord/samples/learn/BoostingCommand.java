package io.akkord.samples.learn;

import io.akkord.api.Session;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.learn.evaluate.Evaluation;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** {@link BoostedTable} as a command. */
@Command(
        name = "boosting",
        description = {
            "Trains boosted trees on a table and saves the model.",
            "The model classifies tumors as benign or malignant."
        })
public final class BoostingCommand extends TrainingCommand {

    public BoostingCommand(Terminal terminal) {
        super(terminal, "boosting");
    }

    @Override
    Path data(Path folder) throws IOException {
        return SampleData.BREAST_CANCER.file(folder);
    }

    @Override
    Evaluation train(Session session, String name, Path data, Path model) {
        return BoostedTable.run(session, name, data.toString(), SampleData.BREAST_CANCER.label(), model.toString());
    }
}
