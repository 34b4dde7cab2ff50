package io.akkord.learn.prepare;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.internal.PrepareAccess;

/** Found by name through {@link io.akkord.api.internal.Access}. */
final class Internals implements PrepareAccess {

    @Override
    public Model preparedModelOf(Layout layout, Transform first, Model model) {
        return PreparedModel.of(layout, first, model);
    }
}
