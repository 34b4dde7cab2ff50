package io.akkord.persistence.leveldb;

import io.akkord.persistence.leveldb.engine.JavaLevelDb;
import io.akkord.persistence.leveldb.file.Manifest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBFactory;
import org.iq80.leveldb.Options;
import org.slf4j.LoggerFactory;

/** The two engines that read and write a journal's files. Each opens what the other wrote. */
public enum LevelDbEngine implements DBFactory {
    NATIVE {
        @Override
        public DB open(File directory, Options options) throws IOException {
            Manifest manifest = Manifest.of(directory.toPath());
            if (manifest.overstatesSizes() && manifest.damages().isEmpty()) {
                // Opening writes a manifest with the true sizes.
                JAVA.open(directory, options).close();
            }
            return JniDBFactory.factory.open(directory, options);
        }
    },
    JAVA {
        @Override
        public DB open(File directory, Options options) throws IOException {
            return JavaLevelDb.open(directory.toPath(), options);
        }
    };

    /** The jar has libraries only for these. On other processors the JVM may print a warning before it refuses one. */
    private static final Set<String> X86 = Set.of("amd64", "x86_64", "x86", "i386");

    /** The native library if it loads, and otherwise the Java engine. */
    public static LevelDbEngine ofThisMachine() {
        return X86.contains(System.getProperty("os.arch", "")) && NativeLibrary.LOADS ? NATIVE : JAVA;
    }

    /** @param mayBeNative the value of {@code native} in Akka's settings of the journal */
    static LevelDbEngine choose(boolean mayBeNative) {
        return mayBeNative ? ofThisMachine() : JAVA;
    }

    public DB open(Path directory, Options options) throws IOException {
        return open(directory.toFile(), options);
    }

    @Override
    public void destroy(File directory, Options options) {
        throw new UnsupportedOperationException("an engine never destroys a journal");
    }

    @Override
    public void repair(File directory, Options options) {
        throw new UnsupportedOperationException("a journal is repaired by: akkord journal repair");
    }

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
