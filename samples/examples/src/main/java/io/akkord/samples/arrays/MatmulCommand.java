package io.akkord.samples.arrays;

import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Options;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The product of matrices as a command. */
@Command(
        name = "matmul",
        description = {
            "Multiplies two random matrices in chunks.",
            "The result is checked against a direct multiplication in this JVM. The digest of the matrix product is"
                    + " the same for any number of workers, even if a worker is killed."
        })
public final class MatmulCommand extends ArraySampleCommand {

    @Option(
            names = "--n",
            description = "Sets the number of rows and columns of each matrix. Default: ${DEFAULT-VALUE}.")
    private int n = 2048;

    @Option(
            names = "--block",
            description = "Sets the number of rows and columns of each chunk. Default: ${DEFAULT-VALUE}.")
    private int block = 512;

    public MatmulCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    ArraySample sample() {
        Options.requireAtLeast("--block", block, 1);
        Options.requireAtLeast("--n", n, block);
        return new ProductSample(n, block);
    }
}
