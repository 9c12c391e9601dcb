package dev.tepui.e2e.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Assumptions;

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

    /** Runs an action, or skips the test with the reason if a prerequisite is missing. */
    public static void orSkip(Runnable action) {
        requireSystemRun();
        try {
            action.run();
        } catch (MissingToolException e) {
            Assumptions.abort(e.getMessage());
        } catch (MissingPrerequisiteException e) {
            Assumptions.abort("Unsupported environment: " + e.getMessage());
        }
    }
}
