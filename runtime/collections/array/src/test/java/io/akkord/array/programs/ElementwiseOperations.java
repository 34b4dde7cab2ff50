package io.akkord.array.programs;

import io.akkord.array.Chunked;
import io.akkord.array.Create;
import io.akkord.array.DType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

final class ElementwiseOperations {

    private static final String CLOSE = "near(mag(r))";

    private static final Predicate<Chunked> NUMBERS = x -> x.dtype() != DType.BOOLEAN;

    private ElementwiseOperations() {}

    static void addTo(Catalogue all) {
        functions(all);
        exact(all);
        operators(all);
        numbers(all);
        types(all);
    }

    private static void functions(Catalogue all) {
        Map<String, UnaryOperator<Chunked>> functions = new LinkedHashMap<>();
        functions.put("sqrt", Chunked::sqrt);
        functions.put("exp", Chunked::exp);
        functions.put("log", Chunked::log);
        functions.put("sin", Chunked::sin);
        functions.put("cos", Chunked::cos);
        functions.put("tan", Chunked::tan);
        functions.put("sinh", Chunked::sinh);
        functions.put("cosh", Chunked::cosh);
        functions.put("tanh", Chunked::tanh);
        functions.put("reciprocal", Chunked::reciprocal);
        functions.forEach((name, function) -> all.unary(name, "np." + name + "(f(x))", CLOSE, Catalogue.ANY, function));
        Map<String, UnaryOperator<Chunked>> real = new LinkedHashMap<>();
        real.put("cbrt", Chunked::cbrt);
        real.put("expm1", Chunked::expm1);
        real.put("log1p", Chunked::log1p);
        real.put("log2", Chunked::log2);
        real.put("log10", Chunked::log10);
        real.put("arcsin", Chunked::arcsin);
        real.put("arccos", Chunked::arccos);
        real.put("arctan", Chunked::arctan);
        real.forEach((name, function) -> all.unary(name, "np." + name + "(f(x))", CLOSE, Catalogue.REAL, function));
        all.unary("abs", "np.abs(x)", CLOSE, Catalogue.ANY, Chunked::abs);
        all.unary("angle", "np.arctan2(f(x.imag), f(x.real))", CLOSE, Catalogue.ANY, Chunked::angle);
    }

    private static void exact(Catalogue all) {
        all.unary("negative", "np.negative(x)", "exact", Catalogue.ANY, Chunked::negative);
        all.unary("square", "np.square(x)", "parts(mag(x) ** 2, x)", Catalogue.ANY, Chunked::square);
        for (String name : List.of("floor", "ceil", "trunc", "rint")) {
            all.unary(
                    name,
                    "np." + name + "(x) if x.dtype.kind == 'f' else x",
                    "exact",
                    Catalogue.REAL,
                    x -> switch (name) {
                        case "floor" -> x.floor();
                        case "ceil" -> x.ceil();
                        case "trunc" -> x.trunc();
                        default -> x.rint();
                    });
        }
        all.unary("sign", "np.sign(x)", "exact", Catalogue.REAL, Chunked::sign);
        all.unary("isnan", "np.isnan(x)", "exact", Catalogue.ANY, Chunked::isNaN);
        all.unary("isinf", "np.isinf(x)", "exact", Catalogue.ANY, Chunked::isInfinite);
        all.unary("isfinite", "np.isfinite(x)", "exact", Catalogue.ANY, Chunked::isFinite);
        all.unary("not", "np.logical_not(x)", "exact", Catalogue.ANY, Chunked::not);
        all.unary("invert", "np.invert(x)", "exact", Catalogue.ANY, Chunked::invert);
        all.unary("real", "x.real", "exact", Catalogue.ANY, Chunked::real);
        all.unary("imaginary", "x.imag", "exact", Catalogue.ANY, Chunked::imaginary);
        all.unary("conjugate", "x.conj()", "exact", Catalogue.ANY, Chunked::conjugate);
    }

    private static void operators(Catalogue all) {
        all.binary("plus", "x + y", "exact", Catalogue.ANY, Chunked::plus);
        all.binary("minus", "x - y", "exact", Catalogue.ANY, Chunked::minus);
        all.binary("times", "x * y", "parts(mag(x) * mag(y), x, y)", Catalogue.ANY, Chunked::times);
        all.binary("divided", "x / y", "parts(mag(r), x, y)", Catalogue.ANY, Chunked::dividedBy);
        all.binary("power", "x ** y", "powers(x, y)", Catalogue.ANY, Chunked::power);
        all.binary("equal", "x == y", "exact", Catalogue.ANY, Chunked::equalTo);
        all.binary("unequal", "x != y", "exact", Catalogue.ANY, Chunked::notEqualTo);
        all.binary("and", "x & y", "exact", Catalogue.ANY, Chunked::and);
        all.binary("or", "x | y", "exact", Catalogue.ANY, Chunked::or);
        all.binary("xor", "x ^ y", "exact", Catalogue.ANY, Chunked::xor);
        all.binary("left", "x << y", "exact", Catalogue.ANY, Chunked::shiftLeft);
        all.binary("right", "x >> y", "exact", Catalogue.ANY, Chunked::shiftRight);
        ordered(
                all,
                "np.%s(real(x), real(y))",
                Map.of(
                        "less", Chunked::less,
                        "less_equal", Chunked::lessEqual,
                        "greater", Chunked::greater,
                        "greater_equal", Chunked::greaterEqual,
                        "minimum", Chunked::minimum,
                        "maximum", Chunked::maximum,
                        "floor_divide", Chunked::floorDividedBy,
                        "mod", Chunked::mod));
        ordered(all, "np.%s(*fractions(x, y))", Map.of("arctan2", Chunked::arctan2, "hypot", Chunked::hypot));
    }

    private static void ordered(Catalogue all, String numpy, Map<String, BinaryOperator<Chunked>> operators) {
        new TreeMap<>(operators)
                .forEach((name, operator) -> all.binary(
                        name,
                        numpy.formatted(name),
                        CLOSE,
                        Catalogue.ANY,
                        (x, y) -> operator.apply(x.real(), y.real())));
    }

    private static void numbers(Catalogue all) {
        all.numbered("plus.real", "x + p[0]", "exact", Catalogue.ANY, Drawn::real, (x, p) -> x.plus(p.real(0)));
        all.numbered("times.real", "x * p[0]", CLOSE, Catalogue.REAL, Drawn::real, (x, p) -> x.times(p.real(0)));
        all.numbered("divided.real", "x / p[0]", CLOSE, Catalogue.REAL, Drawn::real, (x, p) -> x.dividedBy(p.real(0)));
        all.numbered("less.real", "x < p[0]", "exact", Catalogue.REAL, Drawn::real, (x, p) -> x.less(p.real(0)));
        all.numbered("power.real", "x ** p[0]", CLOSE, Catalogue.REAL, Drawn::real, (x, p) -> x.power(p.real(0)));
        all.numbered("plus.whole", "x + p[0]", "exact", Catalogue.ANY, Drawn::small, (x, p) -> x.plus(p.whole(0)));
        all.numbered("minus.whole", "x - p[0]", "exact", Catalogue.ANY, Drawn::small, (x, p) -> x.minus(p.whole(0)));
        all.numbered("times.whole", "x * p[0]", CLOSE, Catalogue.REAL, Drawn::small, (x, p) -> x.times(p.whole(0)));
        all.numbered("mod.whole", "x % p[0]", "exact", Catalogue.REAL, Drawn::small, (x, p) -> x.mod(p.whole(0)));
        all.numbered(
                "floor_divide.whole",
                "x // p[0]",
                CLOSE,
                Catalogue.REAL,
                Drawn::small,
                (x, p) -> x.floorDividedBy(p.whole(0)));
        all.numbered(
                "power.whole", "x ** p[0]", "powers(x, p[0])", NUMBERS, Drawn::small, (x, p) -> x.power(p.whole(0)));
        all.numbered(
                "round", "np.round(x, p[0])", "rounded(x, p[0])", NUMBERS, Drawn::small, (x, p) -> x.round(p.small(0)));
        all.numbered(
                "clip",
                "np.clip(x, p[0], p[1])",
                "0",
                Catalogue.REAL,
                (random, x) -> List.of(Givens.real(random, false), Givens.real(random, true)),
                (x, p) -> x.clip(p.real(0), p.real(1)));
    }

    private static void types(Catalogue all) {
        for (DType type : DType.values()) {
            all.unary(
                    "as." + type,
                    "x.astype(TYPES['" + type + "'])",
                    "fitting(x)",
                    type == DType.COMPLEX || type == DType.BOOLEAN ? Catalogue.ANY : Catalogue.REAL,
                    x -> x.astype(type));
        }
        all.binary("complex", "joined(x, y)", "exact", Catalogue.REAL, (x, y) -> Create.complex(x, y.real()));
        all.add(new Operation(
                "where",
                "np.where(x, y, z)",
                "exact",
                Catalogue.ANY,
                List.of(Drawn::broadcast, Drawn::same),
                Drawn::nothing,
                (arrays, p) -> arrays.get(0).astype(DType.BOOLEAN).where(arrays.get(1), arrays.get(2))));
    }
}
