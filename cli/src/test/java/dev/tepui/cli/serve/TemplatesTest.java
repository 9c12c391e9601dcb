package dev.tepui.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.node.standalone.DeclaredTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Templates of CloudFormation, SAM and the Serverless Framework give the table that a deployment would. */
@Timeout(60)
class TemplatesTest {
    private static final String PROTECTED = "\"DeletionProtectionEnabled\":true";
    private static final String STREAM = "StreamSpecification: {StreamViewType: NEW_IMAGE}";

    @TempDir
    Path directory;

    private final List<String> notices = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {Region: us-east-1, PROTECT}                                 | 0
            {Region: eu-west-1, PROTECT}                                 | 0
            {Region: eu-west-1}, {Region: us-east-1, PROTECT}            | 1
            {Region: eu-west-1}, {Region: {Ref: 'AWS::Region'}, PROTECT} | 1
            {Region: eu-west-1, PROTECT}, {Region: eu-west-2}            | 2
            """)
    void shouldApplyTheSettingsOfTheLocalReplica(String replicas, int expectedNotices) throws IOException {
        String table = table("Orders", "Replicas: [" + replicas + "]")
                .replace("::Table", "::GlobalTable")
                .replace("PROTECT", "DeletionProtectionEnabled: true");

        assertThat(read("Resources:\n" + table).getFirst().json()).contains(PROTECTED);
        assertThat(notices).hasSize(expectedNotices);
    }

    @Test
    void shouldApplyTheDefaultsOfParametersToEveryProperty() throws IOException {
        String parameters = """
                Parameters:
                  Name: {Type: String, Default: invoices}
                  Encrypt: {Type: String, Default: 'true'}
                """;
        String properties = "TableName: {Ref: Name}, SSESpecification: {SSEEnabled: {Ref: Encrypt}},"
                + " DeletionProtectionEnabled: !Ref Encrypt, Tags: [{Key: name, Value: !Ref Name}]";
        String template = parameters + "Resources:\n" + table("Orders", properties);

        DeclaredTable table = read(template).getFirst();

        assertThat(table.json()).contains("\"TableName\":\"invoices\"", PROTECTED, "\"Value\":\"invoices\"");
        assertThat(table.kmsKey()).isNotNull();
        assertThat(notices).singleElement().asString().contains("encrypts nothing");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SSESpecification: {SSEEnabled: !Ref Unknown}              | SSESpecification
            ContributorInsightsSpecification: {Enabled: !Ref Unknown} | ContributorInsightsSpecification
            WarmThroughput: !GetAtt Other.Units                       | WarmThroughput
            """)
    void shouldNameASettingThatCannotBeEvaluated(String property, String name) throws IOException {
        read("Resources:\n" + table("Orders", property));

        assertThat(notices).singleElement().asString().contains("Orders: " + name + ": ignored, because it uses");
    }

    @Test
    void shouldApplyTheGlobalsOfSam() throws IOException {
        assertThat(read("""
                                Globals: {SimpleTable: {SSESpecification: {SSEEnabled: true}}}
                                Resources: {Orders: {Type: 'AWS::Serverless::SimpleTable'}}
                                """).getFirst().kmsKey()).isNotNull();
    }

    @Test
    void shouldMergeTheElementsOfResources() throws IOException {
        write("orders.yml", "Resources:\n" + table("Orders", "Tags: [{Key: team, Value: shop}]"));

        List<DeclaredTable> tables = read("""
                service: shop
                resources:
                - ${file(orders.yml)}
                - Parameters: {Protect: {Type: String, Default: 'true'}}
                - Resources:
                    Orders:
                      Properties: {%s, Tags: [{Value: billing}], DeletionProtectionEnabled: !Ref Protect}
                """.formatted(STREAM));

        assertThat(tables).hasSize(1);
        assertThat(tables.getFirst().json()).contains("NEW_IMAGE", "team", "billing", PROTECTED);
        assertThat(notices).isEmpty();
    }

    @Test
    void shouldApplyExtensions() throws IOException {
        String resources = "  extensions: {Orders: {Properties: {" + STREAM + "}}}\n  Resources:\n";

        assertThat(read("service: shop\nresources:\n" + resources
                                + table("Orders", "").indent(2))
                        .getFirst()
                        .json())
                .contains("NEW_IMAGE");
    }

    /** CloudFormation allows 500 resources. Resolving the included file for each name would take minutes. */
    @ParameterizedTest
    @ValueSource(ints = {3, 5_000})
    void shouldResolveAnyNumberOfNamesFromAnIncludedFile(int count) throws IOException {
        write("custom.yml", "stage: dev\n" + lines(count, i -> "n" + i + ": t" + i + "-${self:custom.stage}\n"));

        List<DeclaredTable> tables =
                read(service(lines(count, i -> table("T" + i, "TableName: '${self:custom.n" + i + "}'"))));

        assertThat(tables).hasSize(count);
        assertThat(tables.getLast().json()).contains("\"t" + (count - 1) + "-dev\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${self:custom.names.0}",
                "${self:custom.numbered.0}",
                "${file(custom.yml):names.0}",
                "${self:custom.names.0, ${env:NAME}}",
                "${self:custom.names.1, self:custom.names.0}",
                "${self:custom.e60}orders"
            })
    void shouldResolveAName(String name) throws IOException {
        write("custom.yml", "names: [orders]\nnumbered: {0: orders}\ne0: ''\n" + doubling("e", 60));

        assertThat(read(service(table("T", "TableName: '" + name + "'")))
                        .getFirst()
                        .json())
                .contains("\"TableName\":\"orders\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TableName: '${self:custom.x60}' | cannot evaluate
            Tags: '${self:custom.l60}'      | too large
            Tags: '${self:custom.cycle}'    | too large
            """)
    void shouldRejectAValueThatGrowsWithoutBounds(String property, String message) throws IOException {
        String lists = lines(60, i -> "l%d: ['${self:custom.l%d}', '${self:custom.l%2$d}']\n".formatted(i + 1, i));
        write("custom.yml", "x0: x\nl0: x\ncycle: ['${self:custom.cycle}']\n" + doubling("x", 60) + lists);

        assertThatThrownBy(() -> read(service(table("T", property)))).hasMessageContaining(message);
    }

    @Test
    void shouldNameTheFilesOfATableAndOfItsVariable() throws IOException {
        write("custom.yml", "name: ${env:NAME}");
        write("orders.yml", table("Orders", "TableName: '${self:custom.name}'"));

        assertThatThrownBy(() -> read(service("  ${file(orders.yml)}")))
                .hasMessageStartingWith(directory.resolve("orders.yml") + ": Orders: TableName uses the variable"
                        + " ${env:NAME} in " + directory.resolve("custom.yml"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {Type: Queue, Properties: {Tags: [null]}}          | 0
            {Type: Queue, Properties: {Name: !Reff Name}}      | 0
            {Type: Queue, Properties: &cycle {Name: *cycle}}   | 0
            {Type: Queue, Properties: '${file(invalid.yml)}'}  | 0
            '${file(invalid.yml)}'                             | 1
            '${file(absent.yml)}'                              | 1
            """)
    void shouldIgnoreAMistakeInAnotherResource(String other, int expectedNotices) throws IOException {
        write("invalid.yml", "[");
        String resources = "  Other: " + other + "\n" + table("Orders", "");

        assertThat(read("Resources:\n" + resources)).hasSize(1);
        assertThat(read(service(resources))).hasSize(1);
        assertThat(notices).hasSize(expectedNotices).allMatch(notice -> notice.contains("Other: ignored"));
    }

    private static String doubling(String name, int times) {
        return lines(times, i -> name + (i + 1) + ": " + ("${self:custom." + name + i + "}").repeat(2) + "\n");
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining());
    }

    private static String service(String resources) {
        return "service: shop\ncustom: ${file(custom.yml)}\nresources:\n  Resources:\n" + resources.indent(2);
    }

    /** A resource of a template, on one line. */
    private static String table(String id, String properties) {
        return "  " + id + ": {Type: 'AWS::DynamoDB::Table', Properties: {BillingMode: PAY_PER_REQUEST,"
                + " AttributeDefinitions: [{AttributeName: id, AttributeType: S}],"
                + " KeySchema: [{AttributeName: id, KeyType: HASH}], " + properties + "}}\n";
    }

    private Path write(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content);
    }

    private List<DeclaredTable> read(String yaml) throws IOException {
        return new TableManifests("us-east-1", notices::add).read(List.of(write("template.yml", yaml)));
    }
}
