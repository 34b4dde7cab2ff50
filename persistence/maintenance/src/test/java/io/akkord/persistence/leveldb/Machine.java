package io.akkord.persistence.leveldb;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Imitates a machine without the native library: while a test is prepared, while it runs, or during both. */
public record Machine(boolean isArmBefore, boolean isArmDuring)
        implements BeforeEachCallback, BeforeTestExecutionCallback, AfterEachCallback {

    public static final Machine ARM = new Machine(true, true);
    public static final Machine FROM_ARM = new Machine(true, false);
    public static final Machine TO_ARM = new Machine(false, true);

    private static final String REAL = System.getProperty("os.arch");

    private static void imitateArm(boolean isArm) {
        System.setProperty("os.arch", isArm ? "aarch64" : REAL);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        imitateArm(isArmBefore);
    }

    @Override
    public void beforeTestExecution(ExtensionContext context) {
        imitateArm(isArmDuring);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        imitateArm(false);
    }
}
