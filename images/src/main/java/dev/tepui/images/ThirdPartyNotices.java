package dev.tepui.images;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.cyclonedx.model.Component;
import org.cyclonedx.model.License;
import org.cyclonedx.model.LicenseChoice;
import org.cyclonedx.model.LicenseItem;

/** Lists the licences of an archive's libraries, followed by the licence and notice files that their jars contain. */
final class ThirdPartyNotices {
    private static final Pattern LEGAL_FILE =
            Pattern.compile("(?i)(META-INF/(licenses?/)?)?[^/]*(LICEN[CS]E|NOTICE)[^/]*(?<!\\.class)");

    private static final String INTRODUCTION = """
            Tepui includes the following libraries. The sources of each are in Maven Central under the same coordinates.
            If this archive has a Java runtime, its licences are in runtime/legal.

            """;

    private ThirdPartyNotices() {}

    /** Returns the text for the jars, whose metadata is in the SBOM that Maven has written. */
    static String of(Path mavenBill, List<Path> jars) throws IOException {
        StringBuilder text = new StringBuilder(INTRODUCTION);
        for (Component library : BillOfMaterials.libraries(mavenBill, jars)) {
            if (!library.getGroup().equals("dev.tepui")) {
                text.append(String.join(":", library.getGroup(), library.getName(), library.getVersion()));
                text.append("\n    ").append(licences(library.getLicenses())).append('\n');
            }
        }
        legalFiles(jars).forEach((content, sources) -> {
            sources.forEach(source -> text.append("\n==== ").append(source));
            text.append("\n\n").append(content).append('\n');
        });
        return text.toString();
    }

    private static String licences(LicenseChoice choice) {
        if (choice == null || choice.getItems() == null || choice.getItems().isEmpty()) {
            return "Its POM declares no licence.";
        }
        return choice.getItems().stream().map(ThirdPartyNotices::licence).collect(Collectors.joining("\n    "));
    }

    private static String licence(LicenseItem item) {
        if (item.getExpression() != null) {
            return item.getExpression().getValue();
        }
        License licence = item.getLicense();
        return Stream.of(licence.getId(), licence.getName(), licence.getUrl())
                .filter(Objects::nonNull)
                .collect(Collectors.joining(", "));
    }

    /** Returns each distinct text with the jar entries that contain it. */
    private static Map<String, List<String>> legalFiles(List<Path> jars) throws IOException {
        Map<String, List<String>> sources = new LinkedHashMap<>();
        for (Path file : jars) {
            try (JarFile jar = new JarFile(file.toFile())) {
                for (JarEntry entry : Collections.list(jar.entries())) {
                    if (LEGAL_FILE.matcher(entry.getName()).matches()) {
                        try (InputStream content = jar.getInputStream(entry)) {
                            String text = new String(content.readAllBytes(), StandardCharsets.UTF_8).strip();
                            sources.computeIfAbsent(text, any -> new ArrayList<>())
                                    .add(file.getFileName() + ": " + entry.getName());
                        }
                    }
                }
            }
        }
        return sources;
    }
}
