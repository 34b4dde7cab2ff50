package io.akkord.application;

import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.stream.StreamFixture.Click;

/** Functions of an application, because those in the package of a library have no fingerprints. */
public final class Lambdas {
    public static final Operation2<Long, Long, Long> SUM = (a, b) -> a + b;
    public static final Operation2<Long, Long, Long> SUM_AGAIN = (a, b) -> a + b;
    public static final Operation2<Long, Long, Long> SUM_PLUS_ONE = (a, b) -> a + b + 1;
    public static final Operation2<Long, Long, Long> PRODUCT = (a, b) -> a * b;
    public static final Operation2<Long, Long, Long> PRODUCT_AGAIN = (a, b) -> a * b;
    public static final Operation2<Long, Long, Long> DOUBLE_PRODUCT = (a, b) -> 2 * a * b;

    public static final Operation1<Click, String> USER = click -> click.user();
    public static final Operation1<Click, String> STRIPPED_USER =
            click -> click.user().strip();
    public static final Operation1<Click, String> STRIPPED_USER_AGAIN =
            click -> click.user().strip();
    public static final Operation1<Click, String> DOUBLE_USER =
            click -> click.user().repeat(2);

    private Lambdas() {}
}
