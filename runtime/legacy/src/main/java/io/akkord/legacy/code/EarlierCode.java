package io.akkord.legacy.code;

import io.akkord.execution.code.OldCode;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The service through which a worker redirects the calls of methods that release 0.4 had under other names. */
public final class EarlierCode implements OldCode {

    private static final String OF_OPTIONS = "io/akkord/table/format/";

    /** It has become the constant {@code DEFAULT}. */
    private static final String DEFAULTS = "defaults";

    /** The options of files and databases, whose names now begin with "with". */
    private static final Set<String> OPTIONS =
            Set.of(("allVarchar allowQuotedNulls comment dateFormat dateOrder decimalSeparator emptyAsVarchar"
                            + " encoding escape fileRowNumber filename hivePartitioning hiveTypes hiveTypesAutocast ignoreErrors keepEmptyRows"
                            + " maxLineSize maxUnpackedSize names nullPadding nullstr passwordFile passwordVariable pushdown quote range"
                            + " sampleSize skip skipFooter splitBy stopAtEmpty thousands timestampFormat trim types unionByName user")
                    .split(" "));

    private static final Map<String, String> RENAMED = Map.of(
            "io/akkord/array/NumpyFiles.saveStack", "savingStack",
            "io/akkord/array/ZarrArrays.save", "saving",
            "io/akkord/bag/Output.overwriting", "overwrite",
            "io/akkord/image/ImageBag.save", "saving",
            "io/akkord/image/Images.overwriting", "overwrite",
            "io/akkord/image/LargeImages.save", "saving",
            "io/akkord/learn/svm/LinearSvm.withPileBytes", "withShardBytes",
            "io/akkord/learn/tree/Forest.withPileBytes", "withShardBytes",
            "io/akkord/stream/StreamOptions.withAhead", "withMaxClockSkew",
            "io/akkord/stream/StreamOptions.withLateness", "withMaxOutOfOrderness");

    @Override
    public Optional<byte[]> relink(byte[] classFile, ClassLoader loader) {
        ClassModel model;
        try {
            model = ClassFile.of().parse(classFile);
            if (!namesRenamed(model)) {
                return Optional.empty();
            }
        } catch (IllegalArgumentException malformed) {
            // The JVM refuses it with the reason.
            return Optional.empty();
        }
        ClassHierarchyResolver classes =
                ClassHierarchyResolver.ofResourceParsing(loader).orElse(ClassHierarchyResolver.defaultResolver());
        return Optional.of(ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(classes))
                .transformClass(model, ClassTransform.transformingMethodBodies(EarlierCode::redirect)));
    }

    private static boolean namesRenamed(ClassModel model) {
        for (PoolEntry entry : model.constantPool()) {
            if (entry instanceof MemberRefEntry method && presentName(method).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private static void redirect(CodeBuilder code, CodeElement element) {
        if (!(element instanceof InvokeInstruction call)
                || presentName(call.method()).isEmpty()) {
            code.with(element);
            return;
        }
        ClassDesc owner = call.owner().asSymbol();
        String name = presentName(call.method()).orElseThrow();
        if (call.name().equalsString(DEFAULTS)) {
            code.getstatic(owner, name, owner);
        } else {
            code.invoke(call.opcode(), owner, name, call.typeSymbol(), call.isInterface());
        }
    }

    private static Optional<String> presentName(MemberRefEntry method) {
        String owner = method.owner().asInternalName();
        String name = method.name().stringValue();
        if (!owner.startsWith(OF_OPTIONS) || !owner.endsWith("Options")) {
            return Optional.ofNullable(RENAMED.get(owner + "." + name));
        }
        return name.equals(DEFAULTS)
                ? Optional.of("DEFAULT")
                : Optional.of(name)
                        .filter(OPTIONS::contains)
                        .map(_ -> "with" + Character.toUpperCase(name.charAt(0)) + name.substring(1));
    }
}
