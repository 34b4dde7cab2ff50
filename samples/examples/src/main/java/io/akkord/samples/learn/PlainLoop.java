package io.akkord.samples.learn;

import ai.onnxruntime.OnnxJavaType;
import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import ai.onnxruntime.TensorInfo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.bytedeco.javacpp.BytePointer;
import org.bytedeco.opencv.global.opencv_core;
import org.bytedeco.opencv.global.opencv_imgcodecs;
import org.bytedeco.opencv.global.opencv_imgproc;
import org.bytedeco.opencv.opencv_core.Mat;
import org.bytedeco.opencv.opencv_core.Rect;
import org.bytedeco.opencv.opencv_core.Size;

/**
 * Classifies files with OpenCV and ONNX Runtime alone. The threads share one session, take the next file when they are
 * free, and reuse their input tensors.
 */
public final class PlainLoop implements AutoCloseable {

    public static final int SIDE = 224;

    private static final int SHORTER_SIDE = 256;
    private static final double WHITE = 255;
    private static final double[] MEANS = {0.485, 0.456, 0.406};
    private static final double[] DEVIATIONS = {0.229, 0.224, 0.225};

    private final OrtEnvironment environment = OrtEnvironment.getEnvironment();
    private final OrtSession session;
    private final String inputName;
    private final OnnxJavaType inputType;
    private final int threads;
    private final ExecutorService pool;

    /** @param network takes one image with its channels first, as floats of 32 or 16 bits */
    public PlainLoop(byte[] network, int threads) throws OrtException {
        opencv_core.setNumThreads(1);
        try (OrtSession.SessionOptions options = new OrtSession.SessionOptions()) {
            options.setIntraOpNumThreads(1);
            options.setInterOpNumThreads(1);
            session = environment.createSession(network, options);
        }
        inputName = session.getInputNames().iterator().next();
        inputType =
                ((TensorInfo) session.getInputInfo().values().iterator().next().getInfo()).type;
        this.threads = threads;
        pool = Executors.newFixedThreadPool(threads);
    }

    /** Returns the number of the most probable class of each file. */
    public List<Integer> classify(List<String> files) throws InterruptedException, ExecutionException {
        int[] labels = new int[files.size()];
        AtomicInteger next = new AtomicInteger();
        Callable<int[]> loop = () -> classify(files, next, labels);
        for (Future<int[]> thread : pool.invokeAll(Collections.nCopies(threads, loop))) {
            thread.get();
        }
        return Arrays.stream(labels).boxed().toList();
    }

    private int[] classify(List<String> files, AtomicInteger next, int[] labels) throws IOException, OrtException {
        ByteBuffer values =
                ByteBuffer.allocateDirect(3 * SIDE * SIDE * inputType.size).order(ByteOrder.nativeOrder());
        int depth = inputType == OnnxJavaType.FLOAT16 ? opencv_core.CV_16F : opencv_core.CV_32F;
        try (OnnxTensor input = OnnxTensor.createTensor(environment, values, new long[] {1, 3, SIDE, SIDE}, inputType);
                BytePointer address = new BytePointer(values);
                Mat planes = new Mat(3 * SIDE, SIDE, depth, address)) {
            for (int at = next.getAndIncrement(); at < labels.length; at = next.getAndIncrement()) {
                prepare(files.get(at), planes);
                try (OrtSession.Result result = session.run(Map.of(inputName, input))) {
                    labels[at] = highest(((OnnxTensor) result.get(0)).getFloatBuffer());
                }
            }
        }
        return labels;
    }

    private static void prepare(String file, Mat planes) throws IOException {
        try (Mat photo = opencv_imgcodecs.imread(file);
                Mat resized = new Mat()) {
            if (photo.empty()) {
                throw new IOException("OpenCV cannot read " + file);
            }
            int shorter = Math.min(photo.cols(), photo.rows());
            try (Size size = new Size(SHORTER_SIDE * photo.cols() / shorter, SHORTER_SIDE * photo.rows() / shorter);
                    Rect centre = new Rect(margin(size.width()), margin(size.height()), SIDE, SIDE)) {
                opencv_imgproc.resize(photo, resized, size);
                try (Mat cropped = new Mat(resized, centre)) {
                    normalise(cropped, planes);
                }
            }
        }
    }

    private static int margin(int length) {
        return (int) Math.rint((length - SIDE) / 2.0);
    }

    /** OpenCV has blue first, whereas the network takes red first. */
    private static void normalise(Mat image, Mat planes) {
        for (int colour = 0; colour < 3; colour++) {
            try (Mat channel = new Mat();
                    Mat plane = planes.rowRange(colour * SIDE, (colour + 1) * SIDE)) {
                opencv_core.extractChannel(image, channel, 2 - colour);
                channel.convertTo(
                        plane, planes.type(), 1 / (WHITE * DEVIATIONS[colour]), -MEANS[colour] / DEVIATIONS[colour]);
            }
        }
    }

    private static int highest(FloatBuffer scores) {
        int best = 0;
        for (int index = 1; index < scores.limit(); index++) {
            if (scores.get(index) > scores.get(best)) {
                best = index;
            }
        }
        return best;
    }

    @Override
    public void close() throws OrtException {
        pool.shutdown();
        session.close();
    }
}
