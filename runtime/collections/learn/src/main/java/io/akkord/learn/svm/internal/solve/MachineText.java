package io.akkord.learn.svm.internal.solve;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import libsvm.svm;
import libsvm.svm_model;
import libsvm.svm_node;
import libsvm.svm_parameter;

/** libsvm's text of a model, which libsvm itself writes only to files. */
public final class MachineText {

    private static final Pattern HEADER = Pattern.compile("""
            svm_type (c_svc|epsilon_svr)
            kernel_type (?:rbf|polynomial)
            degree \\d+
            gamma \\S+
            coef0 \\S+
            nr_class (\\d{1,5})
            total_sv (\\d{1,9})
            rho .*
            (label .*\\n(?:probA .*\\nprobB .*\\n)?nr_sv .*\\n)?SV
            """);

    private MachineText() {}

    public static String write(svm_model model) {
        svm_parameter given = model.param;
        StringBuilder text = new StringBuilder("svm_type " + (model.label == null ? "epsilon_svr" : "c_svc")
                + "\nkernel_type " + (given.kernel_type == svm_parameter.RBF ? "rbf" : "polynomial")
                + "\ndegree " + given.degree + "\ngamma " + given.gamma + "\ncoef0 " + given.coef0
                + "\nnr_class " + model.nr_class + "\ntotal_sv " + model.l + "\n");
        text.append(line("rho", DoubleStream.of(model.rho).boxed()));
        if (model.label != null) {
            text.append(line("label", IntStream.of(model.label).boxed()));
            if (model.probA != null) {
                text.append(line("probA", DoubleStream.of(model.probA).boxed()));
                text.append(line("probB", DoubleStream.of(model.probB).boxed()));
            }
            text.append(line("nr_sv", IntStream.of(model.nSV).boxed()));
        }
        text.append("SV\n");
        for (int vector = 0; vector < model.l; vector++) {
            for (double[] coefficients : model.sv_coef) {
                text.append(coefficients[vector]).append(' ');
            }
            for (svm_node node : model.SV[vector]) {
                text.append(node.index).append(':').append(node.value).append(' ');
            }
            text.append('\n');
        }
        return text.toString();
    }

    private static String line(String key, Stream<? extends Number> values) {
        return values.map(Object::toString).collect(Collectors.joining(" ", key + " ", "\n"));
    }

    static svm_model read(String text) {
        try {
            return svm.svm_load_model(new BufferedReader(new StringReader(text)));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Refuses a text that is damaged, or of another model. libsvm would print, or take any amount of memory. */
    public static void check(String text, Layout layout, Target target) {
        if (!hasHeader(text, target) || !fits(text, layout, target)) {
            throw new LearnException(
                    "the libsvm text of the model is damaged, or does not fit its features and labels; save the model again");
        }
    }

    private static boolean hasHeader(String text, Target target) {
        Matcher header = HEADER.matcher(text);
        return header.lookingAt()
                && text.endsWith("\n")
                && Stream.of("NaN", "Infinity").noneMatch(text::contains)
                && header.group(1).equals("c_svc") == target.hasClasses()
                && (header.group(4) != null) == target.hasClasses()
                && Integer.parseInt(header.group(2))
                        <= Math.max(2, target.classes().size())
                && Long.parseLong(header.group(3))
                        == text.substring(header.end()).lines().count()
                && text.substring(0, header.end())
                        .lines()
                        .allMatch(line -> isWhole(line, Integer.parseInt(header.group(2))));
    }

    private static boolean isWhole(String line, int classes) {
        String[] words = line.split(" ");
        Stream<String> values = Stream.of(words).skip(1);
        return switch (words[0]) {
            case "rho", "probA", "probB" ->
                words.length - 1 == classes * (classes - 1L) / 2 && values.allMatch(MachineText::isNumber);
            case "label", "nr_sv" -> words.length - 1 == classes && values.allMatch(word -> word.matches("\\d{1,9}"));
            case "gamma", "coef0" -> values.allMatch(MachineText::isNumber);
            default -> true;
        };
    }

    private static boolean isNumber(String word) {
        return word.matches("-?\\d+\\.\\d+(E-?\\d{1,3})?");
    }

    private static boolean fits(String text, Layout layout, Target target) {
        try {
            svm_model model = read(text);
            return model != null
                    && Stream.of(model.SV)
                            .flatMap(Stream::of)
                            .allMatch(node -> node.index >= 1 && node.index <= layout.width())
                    && (model.label == null
                            || (IntStream.of(model.label)
                                            .allMatch(label ->
                                                    label < target.classes().size())
                                    && IntStream.of(model.nSV).asLongStream().sum() == model.l));
        } catch (IllegalArgumentException | java.util.NoSuchElementException unreadable) {
            return false;
        }
    }
}
