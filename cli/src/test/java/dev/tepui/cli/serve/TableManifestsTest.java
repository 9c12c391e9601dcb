package dev.tepui.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.node.standalone.DeclaredTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableManifestsTest {
    private static final String TABLE = """
            apiVersion: tepui.dev/v1alpha1
            kind: Table
            metadata: {name: orders}
            spec:
              tableName: Orders
              billingMode: PAY_PER_REQUEST
              attributeDefinitions: [{attributeName: id, attributeType: S}]
              keySchema: [{attributeName: id, keyType: HASH}]
            """;

    @TempDir
    Path directory;

    private final List<String> notices = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            billingMode:       | billing:                 | unknown field spec.billing
            keyType:           | type:                    | unknown field spec.keySchema[0].type
            metadata:          | meta:                    | unknown field meta
            PAY_PER_REQUEST    | FREE                     | spec.billingMode must be one of
            tableName: Orders  | tableName: 123           | spec.tableName must be a string
            tableName: Orders  | tags: []                 | spec.tableName is required
            tableName: Orders  | tableName: [             | invalid YAML
            tableName: Orders  | billingMode: PROVISIONED | duplicate key billingMode
            tableName: Orders  | tags: &a [*a]            | too large or too deeply nested
            tableName: Orders  | tags: [null]             | empty element
            v1alpha1           | v2                       | apiVersion must be tepui.dev/v1alpha1
            kind: Table        | sort: Table              | it has no kind
            """)
    void shouldRejectAnInvalidManifest(String valid, String invalid, String message) {
        assertThatThrownBy(() -> read(TABLE.replace(valid, invalid)))
                .isInstanceOf(DeclaredTable.RejectedException.class)
                .hasMessageContainingAll("tables.yaml", message);
    }

    @Test
    void shouldRejectATableThatIsDeclaredTwice() {
        assertThatThrownBy(() -> read(TABLE + "---\n" + TABLE)).hasMessageContaining("Orders is already declared in");
    }

    @Test
    void shouldRejectAMissingPath() {
        assertThatThrownBy(() -> new TableManifests(notices::add).read(List.of(directory.resolve("absent"))))
                .hasMessageEndingWith("absent: no such file or directory");
    }

    @Test
    void shouldReadListsAndSkipEmptyDocuments() throws IOException {
        assertThat(read("---\n---\nkind: List\nitems:\n-\n" + TABLE.indent(2))).hasSize(1);
        assertThat(notices).isEmpty();
    }

    @Test
    void shouldNotSendTestDataToTheSinksAndRegionsOfProduction() throws IOException {
        List<DeclaredTable> tables = read(TABLE
                + "  streamSinks: [{name: audit, url: 'http://audit.example'}]\n"
                + "  tableReplicas: [{regionName: eu-west-1}]\n");

        assertThat(tables.getFirst().json()).doesNotContain("audit", "eu-west-1");
        assertThat(notices).hasSize(2).allMatch(notice -> notice.contains("ignored"));
    }

    @Test
    void shouldIgnoreMigrationsAndSinksOfEveryKind() throws IOException {
        List<DeclaredTable> tables = read(TABLE + """
                  migration:
                    source: {tableName: production, region: eu-west-1}
                    reverseReplication: true
                  streamSinks:
                  - {name: mail, function: {}, startingPosition: TRIM_HORIZON}
                  - {name: topic, kafka: {bootstrapServers: ["kafka:9092"], topic: orders}}
                """);

        assertThat(tables.getFirst().json()).doesNotContain("migration", "production", "mail", "kafka");
        assertThat(notices).hasSize(2).allMatch(notice -> notice.contains("ignored"));
    }

    private List<DeclaredTable> read(String yaml) throws IOException {
        Files.writeString(directory.resolve("tables.yaml"), yaml);
        Files.writeString(directory.resolve("README.md"), "Not a manifest");
        return new TableManifests(notices::add).read(List.of(directory));
    }
}
