package dev.tepui.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compares the output of a test with a committed file, which a system property lets the test rewrite instead. */
public final class GoldenFile {
    private GoldenFile() {}

    /** Whether {@code -Dgolden.update=true} asks the tests to rewrite their golden files. */
    public static boolean isUpdating() {
        return Boolean.getBoolean("golden.update");
    }

    /** Fails unless the file has this text. */
    public static void assertMatches(Path file, String actual) throws IOException {
        compare(file, actual, isUpdating(), "if the change is intended, run the test with ARGS=-Dgolden.update=true");
    }

    /** Fails unless the generated page of the manual has this text. */
    public static void assertPageMatches(Path page, String generated) throws IOException {
        compare(page, generated, Boolean.getBoolean("docs.update"), "run make docs");
    }

    private static void compare(Path file, String actual, boolean updates, String remedy) throws IOException {
        if (updates) {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, actual);
        }
        assertThat(actual).as("%s differs; %s", file, remedy).isEqualTo(Files.readString(file));
    }
}
