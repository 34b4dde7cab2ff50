package io.akkord.learn.onnx.internal;

import static org.assertj.core.api.Assertions.assertThat;

import ai.onnxruntime.OrtException;
import io.akkord.api.internal.os.Procfs;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class OnnxRuntimeTest {

    @Test
    @EnabledOnOs(OS.LINUX)
    void aCrashWouldLeaveNoCopyOfTheNativeLibrary() throws OrtException, IOException {
        OnnxRuntime.environment();

        assertThat(Procfs.mappings().lines().filter(line -> line.contains("libonnxruntime")))
                .isNotEmpty()
                .allMatch(line -> line.endsWith("(deleted)"));
    }
}
