package io.akkord.api.internal;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the method and the arguments of an entity's call that has an idempotency key. It is the last element of the request,
 * and the entity stores it with the answer, so a client can tell whether an answer belongs to its own call.
 */
public record CallDigest(long hash) {

    /** Returns the digest at the end of a request, if there is one. */
    public static Optional<CallDigest> ofRequest(List<?> request) {
        return request.getLast() instanceof CallDigest digest ? Optional.of(digest) : Optional.empty();
    }

    /** Returns the digest of a result that {@link #attachTo} has made. */
    public static Optional<CallDigest> ofResult(@Nullable Object result) {
        return result instanceof List<?> pair && pair.size() == 2 && pair.getFirst() instanceof CallDigest digest
                ? Optional.of(digest)
                : Optional.empty();
    }

    /** Returns a result without its digest. */
    public static @Nullable Object answerIn(@Nullable Object result) {
        return result instanceof List<?> pair && ofResult(pair).isPresent() ? pair.getLast() : result;
    }

    public Object attachTo(@Nullable Object answer) {
        return Arrays.asList(this, answer);
    }
}
