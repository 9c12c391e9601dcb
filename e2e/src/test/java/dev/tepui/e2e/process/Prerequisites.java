package dev.tepui.e2e.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.TestEnvironment;

/** Skips tests whose prerequisites this machine does not meet. */
public final class Prerequisites {
    private Prerequisites() {}

    /** Whether this run may use third-party tools and root, as {@code make test-system} does. */
    public static boolean isSystemRun() {
        return Boolean.getBoolean("tepui.system");
    }

    /** Fails a test that would make the result of {@code make test} depend on what the machine has installed. */
    static void requireSystemRun() {
        assertThat(isSystemRun())
                .withFailMessage("This test needs more than a JDK. Mark it @SystemTest, and run it with SYSTEM=1.")
                .isTrue();
    }

    /** Runs an action, and skips the test if the machine cannot support it. A missing tool fails the test. */
    public static void orSkip(Runnable action) {
        requireSystemRun();
        try {
            action.run();
        } catch (MissingToolException e) {
            throw e;
        } catch (MissingPrerequisiteException e) {
            TestEnvironment.assumeSupported(false, e.getMessage());
        }
    }
}
