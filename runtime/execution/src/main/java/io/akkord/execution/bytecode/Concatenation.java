package io.akkord.execution.bytecode;

import io.akkord.execution.bytecode.Step.Constant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives the concatenation of strings one form. Compilers use a {@code StringBuilder} or {@code invokedynamic}, and convert
 * the operands at different times. In the normal form, {@code String.valueOf} converts each operand as soon as it is
 * evaluated, as the language specifies, and one step joins the results with the constant parts.
 */
final class Concatenation {

    private static final String STRING = "java/lang/String";
    private static final String BUILDER = "java/lang/StringBuilder";
    private static final String OBJECT_TYPE = "Ljava/lang/Object;";
    private static final String STRING_TYPE = "Ljava/lang/String;";
    private static final Set<String> PRIMITIVES = Set.of("Z", "C", "I", "J", "F", "D");
    private static final Step DUPLICATE = new Step.Shuffle(1, List.of(0, 0));

    /** The marks in a recipe of {@code StringConcatFactory}. */
    private static final char OPERAND = 1;

    private static final char CONSTANT = 2;

    private final Steps steps;
    private final List<Runnable> edits = new ArrayList<>();
    private final StringBuilder recipe = new StringBuilder("concat ");
    private final StringBuilder constantPart = new StringBuilder();
    private int operands;

    private Concatenation(Steps steps) {
        this.steps = steps;
    }

    static void normalize(Steps steps) {
        for (int at = 0; at < steps.size(); at++) {
            if (steps.get(at) instanceof Step.Dynamic dynamic
                    && dynamic.site()
                            .bootstrap()
                            .is("java/lang/invoke/StringConcatFactory", "makeConcatWithConstants")) {
                new Concatenation(steps).ofCallSite(at, dynamic.site());
            } else if (steps.get(at).equals(DUPLICATE) && steps.before(at).equals(Steps.creation(BUILDER))) {
                new Concatenation(steps).ofBuilder(at - 1);
            }
        }
    }

    private void ofCallSite(int at, ClassFile.CallSite site) {
        List<String> types = Descriptors.arguments(site.descriptor());
        int words = steps.untouched(at);
        int operand = 0;
        int constant = 1;
        for (char each :
                ((String) ClassFile.literal(site.arguments().getFirst()).orElseThrow()).toCharArray()) {
            if (each == OPERAND) {
                String type = types.get(operand++);
                words += Descriptors.words(type);
                int end = steps.unchangedSince(words, at);
                if (steps.height(end) != words || !steps.isClosed(end, at)) {
                    return;
                }
                addOperand(end, type);
            } else if (each != CONSTANT) {
                constantPart.append(each);
            } else if (ClassFile.literal(site.arguments().get(constant++)).orElse(0) instanceof String text) {
                constantPart.append(text);
            } else {
                return;
            }
        }
        joinAt(at);
    }

    /** Follows a builder that stays on the stack from its creation to its {@code toString}. */
    private void ofBuilder(int creation) {
        int below = steps.height(creation);
        int at = nextUse(creation + 1, below + 2);
        if (!steps.get(at).uses(BUILDER, "<init>") || steps.untouched(at) != below + 1 || !addInitialText(at)) {
            return;
        }
        remove(creation);
        remove(creation + 1);
        do {
            remove(at);
            at = nextUse(at, below + 1);
        } while (steps.get(at).uses(BUILDER, "append") && steps.untouched(at) == below && addAppended(at));
        if (steps.get(at).uses(BUILDER, "toString") && steps.isClosed(creation, at)) {
            joinAt(at);
        }
    }

    private int nextUse(int after, int words) {
        int at = after + 1;
        while (at < steps.size() && steps.untouched(at) >= words) {
            at++;
        }
        return at;
    }

    /** The constructor fails for null, so only a text that is known to be there counts as an operand. */
    private boolean addInitialText(int at) {
        List<String> types = argumentsAt(at);
        boolean isText = isConverted(at)
                || (steps.before(at) instanceof Constant constant && constant.value() instanceof String);
        return types.isEmpty() || (isText && addAppended(at));
    }

    private boolean addAppended(int at) {
        List<String> types = argumentsAt(at);
        String type = String.join("", types);
        if (!PRIMITIVES.contains(type) && !type.equals(OBJECT_TYPE) && !type.equals(STRING_TYPE)) {
            return false;
        }
        addOperand(at, type);
        return true;
    }

    private List<String> argumentsAt(int at) {
        return Descriptors.arguments(((Step.Access) steps.get(at)).member().descriptor());
    }

    /** @param end the step before which the operand is on top of the stack */
    private void addOperand(int end, String declared) {
        String type = declared.equals("B") || declared.equals("S") ? "I" : declared;
        Optional<String> constant =
                steps.before(end) instanceof Constant pushed ? textOf(pushed.value(), type) : Optional.empty();
        if (constant.isPresent()) {
            constantPart.append(constant.get());
            remove(end - 1);
            return;
        }
        endConstantPart();
        operands++;
        if (!isConverted(end)) {
            String descriptor = "(" + (PRIMITIVES.contains(type) ? type : OBJECT_TYPE) + ")" + STRING_TYPE;
            edits.add(() -> steps.insertBefore(end, Step.Access.ofStatic(STRING, "valueOf", descriptor)));
        }
    }

    private boolean isConverted(int end) {
        return steps.before(end).uses(STRING, "valueOf");
    }

    /** The text of a floating-point number depends on the JDK that runs this, so such a constant stays an operand. */
    private static Optional<String> textOf(Object constant, String type) {
        return switch (type) {
            case "F", "D" -> Optional.empty();
            case "Z" -> Optional.of(String.valueOf(!constant.equals(0)));
            case "C" -> Optional.of(String.valueOf((char) (int) constant));
            default -> Optional.of(constant == Constant.Special.NULL ? "null" : constant.toString());
        };
    }

    private void endConstantPart() {
        recipe.append(constantPart.length()).append(':').append(constantPart);
        constantPart.setLength(0);
    }

    private void remove(int at) {
        edits.add(() -> steps.replace(at, Step.Shuffle.NOTHING));
    }

    private void joinAt(int at) {
        endConstantPart();
        edits.forEach(Runnable::run);
        steps.replace(at, new Step.Compute(recipe.toString(), operands, 1, false));
    }
}
