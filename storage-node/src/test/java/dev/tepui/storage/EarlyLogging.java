package dev.tepui.storage;

import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;
import org.slf4j.LoggerFactory;

/**
 * Initializes SLF4J before tests run concurrently. While one thread initializes it, the others get substitute loggers,
 * which enable every level and are not Logback's. JUnit loads this listener as a service.
 */
public final class EarlyLogging implements TestExecutionListener {
    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        LoggerFactory.getILoggerFactory();
    }
}
