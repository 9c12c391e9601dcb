package dev.tepui.crd.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.crd.evaluation.Evaluator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Checks that every example resource describes itself in its first line, works in any namespace, and is valid. */
class ExamplesTest {
    private static final Path EXAMPLES = Path.of("../examples");

    /** Examples of other kinds, for which this module has no schema. */
    private static final Set<String> OTHERS = Set.of("application.yaml", "deployment.yaml", "keda.yaml", "prices.yaml");

    private static final Map<String, Evaluator> EVALUATORS = Map.of(
            "Table", Evaluator.of(Path.of("tables.tepui.dev-v1.yaml")),
            "GlobalTable", Evaluator.of(Path.of("globaltables.tepui.dev-v1.yaml")),
            "StoragePool", Evaluator.of(Path.of("storagepools.tepui.dev-v1.yaml")),
            "Backup", Evaluator.of(Path.of("backups.tepui.dev-v1.yaml")),
            "BackupSchedule", Evaluator.of(Path.of("backupschedules.tepui.dev-v1.yaml")));

    @TestFactory
    Stream<DynamicTest> examples() throws IOException {
        List<Path> files;
        try (Stream<Path> found = Files.walk(EXAMPLES)) {
            files = found.filter(file -> file.getFileName().toString().endsWith(".yaml"))
                    .filter(file -> !OTHERS.contains(file.getFileName().toString()))
                    .sorted()
                    .toList();
        }
        assertThat(files).isNotEmpty();
        return files.stream()
                .map(f -> DynamicTest.dynamicTest(EXAMPLES.relativize(f).toString(), () -> check(f)));
    }

    private static void check(Path file) throws IOException {
        assertThat(Files.readAllLines(file).get(0)).startsWith("# ").endsWith(".");
        List<JsonNode> documents = Evaluator.yamlDocuments(file);
        assertThat(documents).isNotEmpty().allSatisfy(document -> {
            assertThat(document.path("metadata").has("namespace")).isFalse();
            assertThat(document.path("apiVersion").asText()).isEqualTo("tepui.dev/v1alpha1");
            Evaluator evaluator = EVALUATORS.get(document.path("kind").asText());
            assertThat(evaluator.evaluate(document, null)).isEmpty();
        });
    }
}
