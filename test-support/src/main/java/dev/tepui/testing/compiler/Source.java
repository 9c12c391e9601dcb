package dev.tepui.testing.compiler;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A source file.
 *
 * @param tier the directory of its classes, {@code classes} or {@code test-classes}
 * @param type its path below the source root without the extension, such as {@code java/util/Map}
 */
record Source(Path file, String tier, String type, String text) {
    /** Reads all sources below a directory. */
    static List<Source> below(Path root, String tier) throws IOException {
        List<Source> sources = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file :
                    files.filter(any -> any.toString().endsWith(".java")).toList()) {
                String path = root.relativize(file).toString();
                String type = path.substring(0, path.length() - ".java".length());
                sources.add(new Source(file, tier, type, Files.readString(file, StandardCharsets.ISO_8859_1)));
            }
        }
        return sources;
    }

    /** Identifies the source, also after its file has been deleted. */
    String key() {
        return tier + "/" + type;
    }

    String checksum() {
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.ISO_8859_1));
        return text.length() + "-" + checksum.getValue();
    }
}
