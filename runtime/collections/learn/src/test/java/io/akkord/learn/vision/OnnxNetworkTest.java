package io.akkord.learn.vision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.learn.data.Tensor;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.learn.onnx.internal.NetworkUnavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OnnxNetworkTest {

    private static final Map<String, Tensor> INPUTS = Map.of(
            "half", Tensor.of(new float[] {0.1f, 1000}, 2),
            "small", Tensor.of(new byte[] {0, (byte) 255}, 2),
            "text", Tensor.of(List.of("größe"), 1));

    private static Map<String, Tensor> with(String name, Tensor tensor) {
        Map<String, Tensor> inputs = new HashMap<>(INPUTS);
        inputs.put(name, tensor);
        return inputs;
    }

    @Test
    void allOutputsComeByNameWithTheirTypesAndDynamicAxes() {
        OnnxNetwork network = Networks.load("types");
        Map<String, Tensor> outputs = network.apply(INPUTS);

        assertThat(network.inputs()).hasToString("[half: FLOAT16[-1], small: UINT8[2], text: STRING[1]]");
        assertThat(outputs).hasToString("{sum=FLOAT16[2], wide=INT64[2], same=STRING[1], places=INT64[1, 1]}");
        assertThat(outputs.values().stream().limit(2).map(Tensor::doubles))
                .containsExactly(new double[] {0.199951171875, 2000}, new double[] {0, 65_535});
        assertThat(outputs).containsEntry("same", INPUTS.get("text"));
        assertThat(network.apply(with("small", Tensor.of(new long[2], 2))))
                .containsEntry("places", Tensor.of(new long[0], 1, 0));
    }

    @Test
    void aTensorThatDoesNotFitIsRefusedInsteadOfBeingCutOrWrapped() {
        OnnxNetwork network = Networks.load("types");

        assertThatThrownBy(() -> network.apply(with("small", Tensor.of(new float[] {0, 256}, 2))))
                .hasMessageContaining("256.0 of a tensor cannot be converted to UINT8");
        assertThatThrownBy(() -> network.apply(with("half", Tensor.of(new float[] {70_000}, 1))))
                .hasMessageContaining("cannot be converted to FLOAT16");
        assertThatThrownBy(() -> network.apply(with("small", Tensor.of(new byte[3], 3))))
                .hasMessageContaining("small: UINT8[2] is given a tensor of the shape [3]");
        assertThatThrownBy(() -> network.apply(Map.of())).hasMessageContaining("give one tensor for each input");
        assertThatThrownBy(() -> Tensor.of(new float[5], 2, 2)).hasMessageContaining("cannot have 5 elements");
    }

    @Test
    void aTaskCarriesOnlyAReferenceAndAWorkerRefusesAChangedFile(@TempDir Path folder) throws IOException {
        Path file = Files.copy(Path.of(Networks.file("types")), folder.resolve("net.onnx"));
        OnnxNetwork network = OnnxNetwork.load(file.toString());
        OnnxNetwork embedded = OnnxNetwork.of(Files.readAllBytes(file));
        Files.write(file, Files.readAllBytes(Path.of(Networks.file("open"))));
        Provisions worker = new Provisions(folder, new Provisions.Limits(1 << 20, 1, List.of("*")), bytes -> {});

        assertThat(network.bytes()).isEmpty();
        try (worker) {
            new WorkerEnvironment(worker).bind().call(() -> {
                assertThatThrownBy(() -> network.apply(INPUTS))
                        .hasMessageContaining("net.onnx has changed")
                        .hasCauseInstanceOf(NetworkUnavailable.class);
                Map<String, Tensor> outputs = embedded.apply(INPUTS);
                assertThat(network.apply(INPUTS)).as("once it is loaded").isEqualTo(outputs);
                return null;
            });
        }
    }
}
