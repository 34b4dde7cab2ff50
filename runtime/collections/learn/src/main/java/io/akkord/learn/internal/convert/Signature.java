package io.akkord.learn.internal.convert;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Target;
import io.akkord.learn.model.Model;

/** What a model takes and gives. */
public record Signature(Layout layout, Target target) {

    /** For workers. */
    public static Signature of(Model model) {
        return new Signature(model.layout(), model.target());
    }
}
