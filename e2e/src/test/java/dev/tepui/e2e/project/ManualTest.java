package dev.tepui.e2e.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the links and commands in the manual. */
class ManualTest {
    private static final Path ROOT = ProjectFiles.find().root();
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern PAGE = Pattern.compile("docs/[a-z/-]+\\.md");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

    static List<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"));
                Stream<Path> examples = Files.walk(ROOT.resolve("examples"));
                Stream<Path> root = Files.list(ROOT)) {
            return Stream.of(docs, examples, root)
                    .flatMap(pages -> pages)
                    .filter(page ->
                            page.toString().endsWith(".md") && !page.toString().contains("/node_modules/"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void shouldHaveNoBrokenLinks() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages()) {
            List<String> links = LINK.matcher(Files.readString(page))
                    .results()
                    .map(link -> link.group(1))
                    .filter(link -> !link.startsWith("http"))
                    .toList();
            for (String link : links) {
                if (!leadsSomewhere(page, link)) {
                    broken.add(ROOT.relativize(page) + ": " + link);
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"admin-api", "cli", "crds", "e2e", "images", "junit", "operator", "storage-node", "test-support"
            })
    void shouldHaveEveryPageThatTheCodeNames(String module) throws IOException {
        List<String> missing = new ArrayList<>();
        try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src"))) {
            for (Path file :
                    files.filter(file -> file.toString().endsWith(".java")).toList()) {
                PAGE.matcher(Files.readString(file))
                        .results()
                        .filter(page -> !Files.exists(ROOT.resolve(page.group())))
                        .forEach(page -> missing.add(file.getFileName() + ": " + page.group()));
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void shouldListEveryPageInTheIndex() throws IOException {
        String index = Files.readString(ROOT.resolve("docs/README.md"));
        try (Stream<Path> docs = Files.list(ROOT.resolve("docs"))) {
            assertThat(docs.map(page -> page.getFileName().toString())
                            .filter(name -> name.endsWith(".md") && !name.equals("README.md"))
                            .toList())
                    .isNotEmpty()
                    .allSatisfy(name -> assertThat(index).contains("(" + name + ")"));
        }
    }

    /** Without the flag, one {@code --set} resets every other value, such as {@code undoPeriod}. */
    @Test
    void shouldKeepEarlierValuesInEveryHelmUpgrade() throws IOException {
        assertThat(linesWith("helm upgrade "))
                .isNotEmpty()
                .allMatch(line -> line.contains("--reset-then-reuse-values"));
    }

    /** Unlike other commands, kubectl 1.32's explain does not resolve a singular name with a group. */
    @Test
    void shouldExplainResourcesOfAGroupByTheirPlural() throws IOException {
        assertThat(linesWith("kubectl explain "))
                .isNotEmpty()
                .noneMatch(line -> line.matches(".*kubectl explain \\w*[^s]\\.tepui\\.dev.*"));
    }

    private static List<String> linesWith(String text) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path page : pages()) {
            if (!page.getParent().endsWith("decisions")) {
                Files.readAllLines(page).stream()
                        .filter(line -> line.contains(text))
                        .forEach(lines::add);
            }
        }
        return lines;
    }

    private static boolean leadsSomewhere(Path page, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        if (!Files.exists(target)) {
            return false;
        }
        return parts.length == 1 || anchors(Files.readString(target)).contains(parts[1]);
    }

    /** The anchors that code hosting sites generate from headings. */
    private static List<String> anchors(String page) {
        return HEADING.matcher(page)
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .collect(Collectors.toList());
    }
}
