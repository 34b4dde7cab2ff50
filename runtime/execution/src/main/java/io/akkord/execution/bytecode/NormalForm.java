package io.akkord.execution.bytecode;

import io.akkord.execution.bytecode.ClassFile.CallSite;
import io.akkord.execution.bytecode.ClassFile.Member;
import io.akkord.execution.bytecode.ClassFile.OwnMembers;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Describes what the methods of a class do, without the choices that are left to a compiler. Every rule preserves the
 * meaning that the language gives to the code, so methods that differ in their behavior differ in their text. The reverse
 * cannot always hold, and a translation that no rule covers simply counts as a change.
 */
final class NormalForm {

    private static final String OBJECT = "java/lang/Object";
    private static final Step POP = new Step.Shuffle(1, List.of());
    private static final Step NULL_CHECK =
            Step.Access.ofStatic("java/util/Objects", "requireNonNull", "(Ljava/lang/Object;)Ljava/lang/Object;");

    /** Compilers call these on {@code Object} or on the receiver's type. */
    private static final Set<String> OF_EVERY_OBJECT = Set.of(
            "toString()Ljava/lang/String;",
            "hashCode()I",
            "equals(Ljava/lang/Object;)Z",
            "getClass()Ljava/lang/Class;");

    private final ClassFile file;
    private final EnumSwitches switches;

    NormalForm(ClassFile file, Function<String, byte[]> classFiles) {
        this.file = file;
        this.switches = new EnumSwitches(file, classFiles);
    }

    String text(ClassFile.Method method, OwnMembers own) {
        try {
            Steps steps = StepReader.read(method);
            Concatenation.normalize(steps);
            switches.normalize(steps);
            normalizeNullChecks(steps);
            return (method.flags() & (Modifier.STATIC | Modifier.SYNCHRONIZED))
                    + method.descriptor()
                    + FlowText.of(ValueFlow.of(steps, method.code().maxLocals()), step -> text(step, own));
        } catch (UnusualCodeException unusual) {
            return Instructions.text(method, constant -> file.text(constant, own));
        }
    }

    /** Eclipse's compiler checks for null with {@code getClass()}. */
    private static void normalizeNullChecks(Steps steps) {
        for (int at = 0; at < steps.size(); at++) {
            if (steps.get(at).equals(POP) && steps.before(at).uses(OBJECT, "getClass")) {
                steps.replace(at - 1, NULL_CHECK);
            }
        }
    }

    private String text(Step step, OwnMembers own) {
        return switch (step) {
            case Step.Access access -> {
                Member member = access.member();
                String text = file.text(member, own);
                String signature = member.name() + member.descriptor();
                yield access.how() + " "
                        + (access.how().equals("virtual") && OF_EVERY_OBJECT.contains(signature) ? signature : text);
            }
            case Step.Dynamic dynamic -> text(dynamic.site(), own);
            case Step.Resolve resolve -> "ldc " + file.text(resolve.constant(), own);
            case Step.Branch branch -> "if " + branch.test();
            case Step.Switch choice -> "switch " + choice.cases().keySet();
            case Step.Exit exit -> exit.isThrow() ? "throw" : "return";
            default -> step instanceof Step.Compute compute ? compute.text() : "96";
        };
        // An increment is the same as the instruction iadd.

    }

    private String text(CallSite site, OwnMembers own) {
        List<String> arguments = site.arguments().stream()
                .map(constant -> file.text(constant, own))
                .toList();
        if (site.bootstrap().owner().equals("java/lang/invoke/LambdaMetafactory")) {
            arguments = ofLambda(arguments);
        }
        return "dynamic " + file.text(site.bootstrap(), own) + arguments + site.name() + site.descriptor();
    }

    /**
     * The handle of a lambda's body may be special or virtual, which is the same for a private method. The flags of a
     * serializable lambda may announce a list of bridges that is empty.
     */
    private static List<String> ofLambda(List<String> arguments) {
        String body = arguments.get(1);
        List<String> flags = arguments.subList(3, arguments.size());
        return List.of(
                arguments.get(0),
                body.contains(".lambda ") ? body.replaceFirst("^15\\(7", "15(5") : body,
                arguments.get(2),
                flags.equals(List.of("5", "0")) ? "1" : String.join(",", flags));
    }
}
