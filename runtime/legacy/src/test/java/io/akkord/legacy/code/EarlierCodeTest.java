package io.akkord.legacy.code;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.internal.reference.ClassBytes;
import io.akkord.core.graph.ProgramCode;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.code.CodeFile;
import io.akkord.execution.code.CodeStore;
import io.akkord.execution.code.ProgramFiles;
import io.akkord.execution.code.ProgramOrigin;
import io.akkord.execution.code.WorkerCode;
import io.akkord.table.format.JsonOptions;
import io.akkord.table.format.TextOptions;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlierCodeTest {

    private static final ClassDesc JSON = JsonOptions.class.describeConstable().orElseThrow();
    private static final ClassDesc TEXT = TextOptions.class.describeConstable().orElseThrow();

    /** As javac has compiled {@code return JsonOptions.defaults().encoding("latin1")} for release 0.4. */
    private static byte[] storedClass() {
        return ClassFile.of()
                .build(
                        ClassDesc.of("Import"),
                        type -> type.withMethodBody(
                                "options",
                                MethodTypeDesc.of(ConstantDescs.CD_Object),
                                ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                                code -> code.invokestatic(JSON, "defaults", MethodTypeDesc.of(JSON))
                                        .loadConstant("latin1")
                                        .invokevirtual(
                                                JSON, "encoding", MethodTypeDesc.of(TEXT, ConstantDescs.CD_String))
                                        .areturn()));
    }

    /** Returns the hash of the program. */
    private static String upload(Path classes, CodeStore store) throws IOException {
        try (URLClassLoader program =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, null)) {
            List<CodeFile> files = ProgramFiles.of(new ProgramOrigin(program, Set.of()));
            for (CodeFile file : files) {
                for (int part = 0; part != CodeStore.WHOLE; ) {
                    part = store.take(file.part(1, part));
                }
            }
            return files.getLast().hash();
        }
    }

    @Test
    void aStoredJarCallsTheOptionsOfAFileByTheirFormerNames(@TempDir Path folder) throws Exception {
        Path classes = Files.createDirectory(folder.resolve("classes"));
        Files.write(classes.resolve("Import.class"), storedClass());
        CodeStore shared = CodeStore.among(folder);
        String hash = upload(classes, shared);
        WorkerCode worker = new WorkerCode(
                AllowList.everything(),
                getClass().getClassLoader(),
                new WorkerCode.Stores(shared, new CodeStore(folder.resolve("kept"))));
        ClassLoader loader = worker.of(new ProgramCode(hash, "", List.of(new ProgramCode.ClassVersion("Import", 0))))
                .codec()
                .loader();

        assertThat(loader.loadClass("Import").getMethod("options").invoke(null))
                .isEqualTo(JsonOptions.DEFAULT.withEncoding("latin1"));
        assertThat(ClassBytes.of(loader, "Import"))
                .as("the file, which its fingerprints are taken from")
                .hasValueSatisfying(file -> assertThat(file).isEqualTo(storedClass()));
    }

    @Test
    void aClassThatNamesNoRenamedMethodStaysAsItIs() {
        ClassLoader loader = getClass().getClassLoader();

        assertThat(new EarlierCode()
                        .relink(ClassBytes.of(loader, getClass().getName()).orElseThrow(), loader))
                .isEmpty();
        assertThat(new EarlierCode().relink(new byte[] {1, 2, 3}, loader)).isEmpty();
    }
}
