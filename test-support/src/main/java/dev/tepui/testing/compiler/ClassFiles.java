package dev.tepui.testing.compiler;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The class files of one source file, including those of its nested classes and of its generated builder. */
record ClassFiles(List<Path> files) {
    private static final ToolProvider JAVAP = ToolProvider.findFirst("javap").orElseThrow();

    /** What other source files can see of the classes, as {@code javap} prints it. */
    record Api(List<String> lines) {
        /** The declarations of the classes themselves, with their supertypes. */
        Set<String> headers() {
            return lines.stream().filter(line -> line.endsWith("{")).collect(Collectors.toSet());
        }
    }

    Api api() {
        List<String> arguments = new ArrayList<>(List.of("-package", "-constants"));
        files.stream()
                .filter(file -> !file.getFileName().toString().matches(".*\\$\\d.*"))
                .map(Path::toString)
                .forEach(arguments::add);
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        if (arguments.size() > 2 && JAVAP.run(out, out, arguments.toArray(String[]::new)) != 0) {
            throw new IllegalStateException("cannot read the class files " + files + ": " + text);
        }
        return new Api(text.toString().lines().toList());
    }

    /** The content of all files. It contains the name of every class that they use, such as {@code java/util/Map}. */
    String content() throws IOException {
        StringBuilder content = new StringBuilder();
        for (Path file : files) {
            content.append(Files.readString(file, StandardCharsets.ISO_8859_1));
        }
        return content.toString();
    }

    /** Returns the class files in a directory, sorted; empty if it does not exist. */
    static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".class"))
                    .sorted()
                    .toList();
        }
    }
}
