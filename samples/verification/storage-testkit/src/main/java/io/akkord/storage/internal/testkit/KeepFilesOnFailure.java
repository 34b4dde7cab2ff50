package io.akkord.storage.internal.testkit;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDirFactory;
import org.opentest4j.TestAbortedException;

/**
 * A JUnit extension that keeps the temporary directories and the servers' files of a failed test, and adds their location
 * to the failure. JUnit's own {@code ON_SUCCESS} deletes the directory of a class although one of its tests has failed.
 * A module turns this extension on in its {@code junit-platform.properties}.
 */
public final class KeepFilesOnFailure
        implements TempDirFactory,
                BeforeAllCallback,
                AfterEachCallback,
                AfterAllCallback,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler,
                InvocationInterceptor {

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
        return KeptFiles.of(context).newDirectory(context);
    }

    /** The folder must exist before the first server stops. */
    @Override
    public void beforeAll(ExtensionContext context) {
        KeptFiles.of(context);
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        KeptFiles.of(context).ended(context);
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        KeptFiles.of(context).ended(context);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw noted(context, failure);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw noted(context, failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw noted(context, failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw noted(context, failure);
    }

    @Override
    public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw noted(context, failure);
    }

    @Override
    public void interceptDynamicTest(
            InvocationInterceptor.Invocation<Void> test,
            DynamicTestInvocationContext invocation,
            ExtensionContext context)
            throws Throwable {
        try {
            test.proceed();
        } catch (Throwable failure) {
            throw noted(context, failure);
        }
    }

    private static Throwable noted(ExtensionContext context, Throwable failure) {
        if (!(failure instanceof TestAbortedException)) {
            Throwable note = new Throwable("the logs and journals of this test are kept in "
                    + KeptFiles.of(context).testFailed());
            note.setStackTrace(new StackTraceElement[0]);
            failure.addSuppressed(note);
        }
        return failure;
    }
}
