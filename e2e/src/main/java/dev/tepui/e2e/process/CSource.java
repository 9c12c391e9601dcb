package dev.tepui.e2e.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Compiles the C files among the resources of this package. */
final class CSource {
    private CSource() {}

    /** @throws MissingToolException if gcc or a library is missing */
    static void compile(String name, Path output, String... options) throws IOException {
        try (InputStream resource = CSource.class.getResourceAsStream(name)) {
            SystemTool.runWithInput(
                    new String(resource.readAllBytes(), StandardCharsets.UTF_8),
                    Stream.concat(Stream.of("gcc", "-O2", "-o", output.toString(), "-xc", "-"), Stream.of(options))
                            .toArray(String[]::new));
        } catch (MissingPrerequisiteException e) {
            throw new MissingToolException("cannot compile " + name + ": " + e.getMessage(), e);
        }
    }
}
