package io.akkord.persistence.store;

import akka.actor.AbstractExtensionId;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the actors of a coordinator whether they may answer and write. While the fence is closed, they still read requests, so
 * that no client or worker is taken for dead. It is always open if the journal is not shared. This class is thread-safe.
 */
public final class LeaseFence implements Extension {

    public static final String CLOSED =
            "this coordinator has no valid lease in the database, so it neither answers nor writes";

    private static final AbstractExtensionId<LeaseFence> ID = new AbstractExtensionId<>() {
        @Override
        public LeaseFence createExtension(ExtendedActorSystem system) {
            return new LeaseFence();
        }
    };

    private volatile @Nullable BooleanSupplier isLeaseValid;

    private LeaseFence() {}

    public static LeaseFence of(ClassicActorSystemProvider system) {
        return ID.get(system);
    }

    public void openWhile(BooleanSupplier condition) {
        isLeaseValid = condition;
    }

    public boolean isOpen() {
        BooleanSupplier condition = isLeaseValid;
        return condition == null || condition.getAsBoolean();
    }
}
