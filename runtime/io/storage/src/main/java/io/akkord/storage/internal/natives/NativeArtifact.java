package io.akkord.storage.internal.natives;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A native library, with the Maven artifacts that hold it. {@code ArtifactsTest} compares the versions with the build's. */
public enum NativeArtifact {
    OPENBLAS("OpenBLAS", "org.bytedeco:openblas:0.3.31-1.5.13", "org/bytedeco/openblas/global/openblas", "jniopenblas"),
    OPENCV("OpenCV", "org.bytedeco:opencv:4.13.0-1.5.13", "org/bytedeco/opencv/global/opencv_core", "jniopencv_core"),
    LIBTORCH("libtorch", "org.bytedeco:pytorch:2.10.0-1.5.13", "org/bytedeco/pytorch/global/torch", "jnitorch"),
    OPENDAL("OpenDAL", "org.apache.opendal:opendal:0.48.2", "org/apache/opendal/Operator", "opendal_java"),
    LIGHTGBM("LightGBM", "io.github.metarank:lightgbm4j:4.3.0-1", "com/microsoft/ml/lightgbm/lightgbmlib", ""),
    ONNX_RUNTIME("ONNX Runtime", "com.microsoft.onnxruntime:onnxruntime:1.32.0", "ai/onnxruntime/OrtEnvironment", "");

    private static final List<String> PLATFORMS =
            List.of("linux-x86_64", "linux-arm64", "macosx-arm64", "macosx-x86_64", "windows-x86_64");

    private final String title;
    private final String coordinates;
    private final String someClass;

    /** The library in the jar of each platform; empty if the jar of the classes holds all platforms. */
    private final String library;

    NativeArtifact(String title, String coordinates, String someClass, String library) {
        this.title = title;
        this.coordinates = coordinates;
        this.someClass = someClass;
        this.library = library;
    }

    /** Says that the library does not load in this process, and what to do. */
    public String explain(Throwable failure) {
        String platform = platform(System.getProperty("os.name", ""), System.getProperty("os.arch", ""));
        return explain(failure, platform, file -> NativeArtifact.class.getResource("/" + file) != null);
    }

    /** As above, for a platform and the files of a class path. */
    public String explain(Throwable failure, String platform, Predicate<String> hasFile) {
        String problem = title + " does not load on " + platform;
        List<String> supported = PLATFORMS.stream().filter(this::isBuiltFor).toList();
        if (!supported.contains(platform)) {
            return problem + ", because it is built only for " + String.join(", ", supported);
        }
        List<String> missing = missing(platform, hasFile);
        if (missing.isEmpty()) {
            return problem + " (" + failure + "), although it is on the class path. On Linux it needs glibc, and the"
                    + " directory in the system property "
                    + (isOfJavaCpp() ? "org.bytedeco.javacpp.cachedir (~/.javacpp by default)" : "java.io.tmpdir")
                    + " must be writable and allow execution";
        }
        return problem + ", because the class path lacks a jar. Add to the dependencies in Maven: "
                + missing.stream().map(NativeArtifact::forMaven).collect(Collectors.joining(" ")) + " or in Gradle: "
                + missing.stream().map(jar -> "runtimeOnly(\"" + jar + "\")").collect(Collectors.joining("; "));
    }

    private static String platform(String system, String processor) {
        String name =
                system.toLowerCase(Locale.ROOT).replace("mac os x", "macosx").replaceFirst(" .*", "");
        return name + "-" + processor.replace("amd64", "x86_64").replace("aarch64", "arm64");
    }

    private boolean isBuiltFor(String platform) {
        return !(this == LIBTORCH && platform.equals("linux-arm64"))
                && !(this == ONNX_RUNTIME && platform.equals("macosx-x86_64"));
    }

    private boolean isOfJavaCpp() {
        return someClass.startsWith("org/bytedeco/");
    }

    private List<String> missing(String platform, Predicate<String> hasFile) {
        List<String> jars = new ArrayList<>();
        if (!hasFile.test(someClass + ".class")) {
            jars.add(coordinates);
        }
        String classifier = this == OPENDAL ? platform.replace("macosx", "osx").replace("arm64", "aarch_64") : platform;
        if (!library.isEmpty() && !hasFile.test(file(classifier)) && !hasFile.test(file(classifier + "-gpu"))) {
            jars.add(coordinates + ":" + classifier);
        }
        if (isOfJavaCpp() && this != OPENBLAS) {
            jars.addAll(OPENBLAS.missing(platform, hasFile));
        }
        return jars;
    }

    private String file(String classifier) {
        String name = classifier.startsWith("windows")
                ? library + ".dll"
                : "lib" + library + (classifier.startsWith("linux") ? ".so" : ".dylib");
        return (isOfJavaCpp() ? someClass.replaceFirst("global/.*", "") : "native/") + classifier + "/" + name;
    }

    private static String forMaven(String jar) {
        String[] parts = jar.split(":");
        return "<dependency><groupId>" + parts[0] + "</groupId><artifactId>" + parts[1] + "</artifactId><version>"
                + parts[2] + "</version>" + (parts.length > 3 ? "<classifier>" + parts[3] + "</classifier>" : "")
                + "</dependency>";
    }
}
