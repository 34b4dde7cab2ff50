package io.akkord.learn.prepare.internal;

import io.akkord.api.internal.Access;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Transform;
import io.akkord.learn.model.Model;
import io.akkord.learn.prepare.PreparedModel;

/** The package-private members of {@code io.akkord.learn.prepare} that other packages need. */
public interface PrepareAccess {

    PrepareAccess INSTANCE = Access.to(PreparedModel.class, PrepareAccess.class);

    Model preparedModelOf(Layout layout, Transform first, Model model);
}
