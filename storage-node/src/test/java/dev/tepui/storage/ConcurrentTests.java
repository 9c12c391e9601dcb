package dev.tepui.storage;

import org.awaitility.Awaitility;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;
import org.slf4j.LoggerFactory;

/** Prepares the global state of libraries for tests that run concurrently. JUnit loads this listener as a service. */
public final class ConcurrentTests implements TestExecutionListener {
    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        // While one thread initializes SLF4J, the others get substitute loggers, which enable every level.
        LoggerFactory.getILoggerFactory();
        // Whichever test is waiting would fail for any thread of the JVM, such as a worker of another test's server.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
    }
}
