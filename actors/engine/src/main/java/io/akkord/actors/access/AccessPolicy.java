package io.akkord.actors.access;

import io.akkord.core.access.Pass;
import io.akkord.core.access.Users;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Says which user may do what on a coordinator.
 *
 * @param audit the file of the audit trail; empty if none is kept
 */
public record AccessPolicy(Users users, Verifier verifier, Optional<Path> audit) {

    /** Everything for whoever gets in, and no trail. */
    public static final AccessPolicy OPEN =
            new AccessPolicy(Users.NOBODY, (pass, address) -> Optional.empty(), Optional.empty());

    /** Safe for use by several threads. */
    public interface Verifier {

        /**
         * Why a pass does not prove its name, and what to do; empty if it does.
         *
         * @param address {@code host:port} of the client that has sent it
         */
        Optional<String> flaw(Pass pass, String address);
    }
}
