package io.akkord.cluster.http.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/** Registers meters that are functions. Labels are given as name, value, name, value. */
final class Meters {
    private final MeterRegistry registry;

    /** The registry holds the source of a counter only weakly. */
    private final List<DoubleSupplier> counted = new ArrayList<>();

    Meters(MeterRegistry registry) {
        this.registry = registry;
    }

    void gauge(String name, String help, Supplier<Number> value, String... labels) {
        Gauge.builder(name, value).description(help).tags(labels).register(registry);
    }

    void counter(String name, String help, DoubleSupplier value, String... labels) {
        counted.add(value);
        FunctionCounter.builder(name, counted.getLast(), DoubleSupplier::getAsDouble)
                .description(help)
                .tags(labels)
                .register(registry);
    }

    /** A constant as the value of a label. */
    static String word(Object constant) {
        return constant.toString().toLowerCase(Locale.ROOT).replace('-', '_');
    }
}
