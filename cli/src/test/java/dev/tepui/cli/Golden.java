package dev.tepui.cli;

import dev.tepui.testing.GoldenFile;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The inputs and expected outputs in {@code golden}. */
public final class Golden {
    private static final Path DIRECTORY = Path.of("src/test/resources/golden");

    private Golden() {}

    public static String text(String name) {
        try {
            return Files.readString(DIRECTORY.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static <T> T read(String name, Class<T> type) {
        return new KubernetesSerialization().unmarshal(text(name), type);
    }

    public static void assertMatches(String name, String actual) throws IOException {
        GoldenFile.assertMatches(DIRECTORY.resolve(name), actual);
    }
}
