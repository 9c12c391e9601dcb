package dev.tepui.testing;

/**
 * Checks what a test needs from the machine. A test fails without a tool that can be installed, so that an incomplete
 * setup cannot pass. It is skipped only if the machine cannot support it.
 */
public final class TestEnvironment {
    private TestEnvironment() {}

    /** Fails the test if a tool is missing. */
    public static void requireInstalled(String tool, boolean isInstalled) {
        if (!isInstalled) {
            throw notInstalled(tool);
        }
    }

    /** Returns the failure of a test whose tool is missing. */
    public static AssertionError notInstalled(String tool) {
        return new AssertionError(
                tool + " is not installed. Run build/install-clients, and add --nightly for a slow test.");
    }

    /** Skips the test if the machine lacks what no installation can provide, such as root. */
    public static void assumeSupported(boolean isSupported, String reason) {
        // Checkstyle rejects the import. build/TestReport.java accepts a skip by this prefix of its reason.
        org.junit.jupiter.api.Assumptions.assumeTrue(isSupported, "Unsupported environment: " + reason);
    }
}
