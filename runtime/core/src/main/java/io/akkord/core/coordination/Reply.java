package io.akkord.core.coordination;

import java.util.List;

/**
 * Follows each {@link Request}, and each answer that comes later.
 *
 * @param lease the owner's present one
 * @param version of the last request under it
 * @param certainUntilNanos the lease does not run out before, by the asker's clock
 */
public record Reply(long lease, long version, long certainUntilNanos, List<Answer> answers) {}
