package dev.tepui.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.storage.node.standalone.DeclaredTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Checks every property in AWS's schemas of tables. {@code build/update-table-schemas} updates the list. */
class TemplateSchemaTest {
    /** Its only value is the default. */
    private static final String WITHOUT_EFFECT = "/SSESpecification/SSEType";

    private static JsonNode resources;

    @TempDir
    static Path directory;

    private record Outcome(List<DeclaredTable> tables, List<String> notices, String rejection) {}

    @BeforeAll
    static void readResources() throws IOException {
        resources = new ObjectMapper()
                .valueToTree(DefinitionFile.read(Path.of("src/test/resources/schemas/applied-properties.yaml"))
                        .getFirst());
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/schemas/table-schemas.txt", delimiter = ' ')
    void shouldApplyAPropertyOrNameItInANotice(String type, String property) throws IOException {
        JsonPointer pointer = JsonPointer.compile("/Properties" + property);
        List<JsonNode> ofType = resources
                .valueStream()
                .filter(resource -> resource.get("Type").asText().equals(type))
                .toList();
        ObjectNode resource = ofType.stream()
                .filter(candidate -> !candidate.at(pointer).isMissingNode())
                .findFirst()
                .orElse(ofType.getFirst())
                .deepCopy();
        Outcome complete = read(resource);
        assertThat(complete.rejection()).isNull();
        ObjectNode parent = resource.withObject(pointer.head());
        String name = pointer.last().getMatchingProperty();

        if (parent.remove(name) == null) {
            parent.put(name, "any");
            Outcome extended = read(resource);
            assertThat(extended.tables()).as("%s", extended).isEqualTo(complete.tables());
            assertThat(extended.notices())
                    .as("a notice for the property or one that contains it")
                    .anyMatch(notice -> Stream.of(property.substring(1).split("/"))
                            .anyMatch(step -> notice.contains(step + ": ignored")));
        } else if (!property.equals(WITHOUT_EFFECT)) {
            assertThat(complete.notices()).noneMatch(notice -> notice.contains(name + ": ignored"));
            assertThat(read(resource)).as("without the property").isNotEqualTo(complete);
        }
    }

    private static Outcome read(JsonNode resource) throws IOException {
        Path file =
                Files.writeString(directory.resolve("template.json"), "{\"Resources\": {\"Table\": " + resource + "}}");
        List<String> notices = new ArrayList<>();
        try {
            return new Outcome(new TableManifests("us-east-1", notices::add).read(List.of(file)), notices, null);
        } catch (DeclaredTable.RejectedException e) {
            return new Outcome(List.of(), notices, e.getMessage());
        }
    }
}
