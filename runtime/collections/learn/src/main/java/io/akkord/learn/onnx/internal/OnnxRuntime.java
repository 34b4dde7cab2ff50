package io.akkord.learn.onnx.internal;

import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtLoggingLevel;
import ai.onnxruntime.OrtSession;
import io.akkord.api.internal.os.NativeCode;
import io.akkord.api.internal.os.OperatingSystem;
import io.akkord.learn.data.LearnException;
import io.akkord.storage.internal.natives.NativeArtifact;
import org.jspecify.annotations.Nullable;

/** Loads ONNX Runtime, so that it tells nobody of its use, and opens models for one thread a call. */
final class OnnxRuntime {
    private static @Nullable OrtEnvironment loaded;

    private OnnxRuntime() {}

    static synchronized OrtEnvironment environment() throws OrtException {
        if (loaded == null) {
            try {
                forbidTelemetry();
                // What fails is thrown as well as logged.
                OrtEnvironment environment = OrtEnvironment.getEnvironment(OrtLoggingLevel.ORT_LOGGING_LEVEL_FATAL);
                environment.setTelemetry(false);
                NativeCode.deleteUnpacked("onnxruntime-java\\d+/libonnxruntime\\w*\\.so");
                loaded = environment;
            } catch (LinkageError missing) {
                throw new LearnException(NativeArtifact.ONNX_RUNTIME.explain(missing), missing);
            }
        }
        return loaded;
    }

    /** Its own switch comes too late: at its start it reports to its maker, unless this variable of the process is set. */
    private static void forbidTelemetry() {
        if (!OperatingSystem.IS_WINDOWS && !NativeCode.setVariable("ORT_DISABLE_TELEMETRY", "1")) {
            throw new LearnException(
                    "the telemetry of ONNX Runtime cannot be turned off, so it is not started; free some memory");
        }
    }

    static OrtSession open(byte[] model) throws OrtException {
        OrtEnvironment environment = environment();
        try (OrtSession.SessionOptions options = new OrtSession.SessionOptions()) {
            options.setIntraOpNumThreads(1);
            options.setInterOpNumThreads(1);
            // Its own format would pass by the check for other files.
            options.addConfigEntry("session.load_model_format", "ONNX");
            return environment.createSession(model, options);
        }
    }
}
