package dev.tepui.e2e.application;

import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Locates the AWS SDK for JavaScript that {@code build/install-clients} installs. */
public final class JavaScript {
    private static final Path MODULE = ProjectFiles.find().root().resolve("e2e");
    private static final Path SOURCE = MODULE.resolve("src/test/javascript");
    private static final String LOCK_FILE = "package-lock.json";

    /** The directory of the scripts that use the SDK. */
    public static final Path DIRECTORY = MODULE.resolve("target/javascript");

    private JavaScript() {}

    /** Whether the installed packages match the current lock file. */
    public static boolean isInstalled() throws IOException {
        return ExternalCommand.isInstalled("node")
                && Files.isDirectory(DIRECTORY.resolve("node_modules"))
                && Files.mismatch(SOURCE.resolve(LOCK_FILE), DIRECTORY.resolve(LOCK_FILE)) < 0;
    }

    /** Copies a script from {@code src/test/javascript} to the directory in which it finds the SDK. */
    public static Path script(String name) throws IOException {
        return Files.copy(SOURCE.resolve(name), DIRECTORY.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }
}
