package io.akkord.cluster.http;

import java.util.concurrent.CountDownLatch;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Operations of the tests. */
public final class Work {
    static final String ODD_TEXT = "a \"quote\", a \\, a\nbreak, \u0001 and \u00e4\ud83d\ude00";
    static final CountDownLatch RELEASE = new CountDownLatch(1);

    private Work() {}

    public static int square(int number) {
        return number * number;
    }

    public static int complain() {
        try (MDC.MDCCloseable own = MDC.putCloseable("level", "the program's")) {
            LoggerFactory.getLogger(Work.class).warn(ODD_TEXT);
        }
        throw new IllegalStateException("broken");
    }

    /** In another process it never ends. */
    public static int hold() throws InterruptedException {
        RELEASE.await();
        return 1;
    }
}
