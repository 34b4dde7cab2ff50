package io.akkord.persistence.leveldb;

import io.akkord.api.internal.os.OperatingSystem;
import io.akkord.persistence.leveldb.engine.JavaLevelDb;
import io.akkord.persistence.leveldb.file.Manifest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;
import org.slf4j.LoggerFactory;

/** The two engines that read and write a journal's files. Each opens what the other wrote. */
public enum LevelDbEngine {
    NATIVE {
        @Override
        public DB open(Path directory, Options options) throws IOException {
            Manifest manifest = Manifest.of(directory);
            if (manifest.overstatesSizes() && manifest.damages().isEmpty()) {
                // Opening writes a manifest with the true sizes.
                JAVA.open(directory, options).close();
            }
            return JniDBFactory.factory.open(directory.toFile(), options);
        }
    },
    JAVA {
        @Override
        public DB open(Path directory, Options options) throws IOException {
            return JavaLevelDb.open(directory, options);
        }
    };

    /** The jar has libraries only for these. On other processors the JVM may print a warning before it refuses one. */
    private static final Set<String> X86 = Set.of("amd64", "x86_64", "x86", "i386");

    /** The native library if it loads and works here, and otherwise the Java engine. */
    public static LevelDbEngine ofThisMachine() {
        // On Windows the library fails at random with "Could not create random access file", once there are some
        // tables.
        // On macOS its sync does not flush the cache of the drive.
        boolean isFit = !OperatingSystem.IS_WINDOWS
                && !OperatingSystem.IS_MAC
                && X86.contains(System.getProperty("os.arch", ""));
        return isFit && NativeLibrary.LOADS ? NATIVE : JAVA;
    }

    /** @param mayBeNative the value of {@code native} in Akka's settings of the journal */
    static LevelDbEngine choose(boolean mayBeNative) {
        return mayBeNative ? ofThisMachine() : JAVA;
    }

    public abstract DB open(Path directory, Options options) throws IOException;

    private static final class NativeLibrary {
        static final boolean LOADS = load();

        private static boolean load() {
            try {
                return !JniDBFactory.VERSION.isEmpty();
            } catch (LinkageError e) {
                LoggerFactory.getLogger(LevelDbEngine.class)
                        .debug("the journal uses the Java engine, as the native one does not load: {}", e.toString());
                return false;
            }
        }
    }
}
