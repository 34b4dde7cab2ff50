package io.akkord.execution.naming;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Task;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.operation.OperationResolver;
import io.akkord.execution.value.ValueCodec;
import io.akkord.trial.Sums;
import java.lang.invoke.MethodHandleInfo;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class StableNamesTest {

    private static final ClassLoader LOADER = StableNamesTest.class.getClassLoader();
    private static final String FIRST = "io.akkord.trial.early.Adding";

    private final AllowList allowed = AllowList.of(List.of(FIRST));
    private final ValueCodec codec = new ValueCodec(allowed, LOADER);
    private final OperationEncoder encoder = new OperationEncoder(codec);
    private final OperationResolver resolver = new OperationResolver(allowed, LOADER, codec);

    @Test
    void aMovedOperationOfALibraryTravelsByItsFirstNameAndIsFoundByIt() throws Throwable {
        Operation2<Sums.Term[], Sums.Term, Sums.Term> sum = Sums::sum;
        OperationSpec spec = encoder.operation(sum, Task.Kind.CALL);
        assertThat(spec.className()).isEqualTo(FIRST);
        assertThat(spec.signature())
                .isEqualTo("([Lio/akkord/trial/early/Adding$Term;Lio/akkord/trial/early/Adding$Term;)"
                        + "Lio/akkord/trial/early/Adding$Term;");
        Object[] arguments = {new Sums.Term[] {new Sums.Term(1), new Sums.Term(2)}, new Sums.Term(4)};
        assertThat(resolver.resolve(spec).invoke(arguments)).isEqualTo(new Sums.Term(7));
    }

    @Test
    void aClassOfAMovedPackageKeepsItsFirstNameUnlessItHasALineOfItsOwn() {
        StableNames names = new StableNames(LOADER);
        assertThat(names.present("io.akkord.trial.early.deep.Sum$Term"))
                .isEqualTo("io.akkord.trial.late.deep.Sum$Term");
        assertThat(names.first("io.akkord.trial.late.deep.Sum$Term")).isEqualTo("io.akkord.trial.early.deep.Sum$Term");
        assertThat(names.present(FIRST)).isEqualTo(Sums.class.getName());
    }

    @Test
    void aMethodThatHasMovedToAnotherClassTravelsByItsFirstName() throws Throwable {
        Operation1<Integer, Integer> square = Sums::square;
        OperationSpec spec = encoder.operation(square, Task.Kind.CALL);

        assertThat(StableNames.Method.of(spec))
                .isEqualTo(
                        new StableNames.Method(FIRST + "$Powers", "second", "(I)I", MethodHandleInfo.REF_invokeStatic));
        assertThat(resolver.resolve(spec).invoke(new Object[] {3})).isEqualTo(9);
    }

    @Test
    void anInstanceMethodThatHasBecomeStaticTravelsAsTheInstanceMethod() throws Throwable {
        Operation1<Sums.Term, Integer> negate = Sums::negate;
        OperationSpec spec = encoder.operation(negate, Task.Kind.CALL);

        assertThat(StableNames.Method.of(spec))
                .isEqualTo(
                        new StableNames.Method(FIRST + "$Term", "negated", "()I", MethodHandleInfo.REF_invokeVirtual));
        assertThat(resolver.resolve(spec).invoke(new Object[] {new Sums.Term(3)}))
                .isEqualTo(-3);
    }

    @Test
    void aMovedValueOfALibraryTravelsByItsFirstNameAndIsFoundByIt() throws Throwable {
        Sums.Term[] terms = {new Sums.Term(1), new Sums.Term(2)};
        byte[] encoded = codec.encode(terms);
        assertThat(new String(encoded, StandardCharsets.ISO_8859_1))
                .contains(FIRST + "$Term")
                .doesNotContain("Sums");
        assertThat(codec.decode(encoded)).isEqualTo(terms);
        OperationSpec more = encoder.operation(new Sums.More(new Sums.Term(3)), Task.Kind.CALL);
        assertThat(more.className()).isEqualTo(FIRST + "$More");
        assertThat(resolver.resolve(more).invoke(new Object[] {4})).isEqualTo(7);
    }

    @Test
    void theCodeOfALibraryIsNeverOtherCode() {
        Operation2<Sums.Term[], Sums.Term, Sums.Term> sum = Sums::sum;
        OperationSpec spec = encoder.operation(sum, Task.Kind.CALL);
        assertThat(spec.fingerprint()).isZero();
        OperationSpec ofAnEarlierBuild = spec.withFingerprint(0xABC);
        assertThat(resolver.verify(ofAnEarlierBuild)).isEmpty();
        assertThat(resolver.presentFingerprint(ofAnEarlierBuild)).isZero();
        Operation1<Integer, Integer> users = StableNamesTest::twice;
        assertThat(encoder.operation(users, Task.Kind.CALL).fingerprint()).isNotZero();
    }

    @Test
    void classesThatHaveNotMovedAndThoseOfOthersKeepTheirNames() {
        StableNames names = new StableNames(LOADER);
        for (Class<?> type : List.of(Task.class, StableNamesTest.class, String.class, int[].class, String[][].class)) {
            assertThat(StableNames.of(type)).isEqualTo(type.getName());
            assertThat(names.present(type.getName())).isEqualTo(type.getName());
        }
        assertThat(names.present("[[L" + FIRST + "$Term;")).isEqualTo(Sums.Term[][].class.getName());
        assertThat(StableNames.of(Sums.Term[][].class)).isEqualTo("[[L" + FIRST + "$Term;");
    }

    static int twice(int value) {
        return 2 * value;
    }
}
