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
import org.junit.jupiter.params.provider.ValueSource;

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

    private static final String TEMPLATE = """
            AWSTemplateFormatVersion: 2010-09-09
            Transform: AWS::Serverless-2016-10-31
            Resources:
              Handler:
                Type: AWS::Serverless::Function
                Properties: {Role: !GetAtt Role.Arn}
              Orders:
                Type: AWS::DynamoDB::Table
                Properties:
                  TableName: !Sub "${Stage}-orders"
                  AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
                  KeySchema: [{AttributeName: id, KeyType: HASH}]
                  ProvisionedThroughput: {ReadCapacityUnits: "5", WriteCapacityUnits: 5}
                  StreamSpecification: {StreamViewType: NEW_IMAGE}
                  TimeToLiveSpecification: {AttributeName: expires, Enabled: "true"}
                  SSESpecification: {SSEEnabled: true, KMSMasterKeyId: !Ref Key}
                  Tags: [{Key: stage, Value: !Ref Stage}]
              Sessions:
                Type: AWS::Serverless::SimpleTable
                Properties:
                  PrimaryKey: {Name: number, Type: Number}
                  Tags: {team: shop}
            """;

    private static final String DEFAULTS = """
            Parameters:
              Units: {Type: Number, Default: 7}
              Stage: {Type: String, Default: dev}
              Stored: {Type: "AWS::SSM::Parameter::Value<String>", Default: "7"}
            Mappings: {Sizes: {dev: {Read: 7}}}
            Conditions:
              Big: !Equals [!Ref Stage, prod]
              Small: !And [!Not [!Condition Big], !Or [!Condition Big, !Equals [7, !Ref Units]]]
              Cycle: !Not [!Condition Cycle]
            """;

    private static final String SERVERLESS = """
            service: shop
            provider: {name: aws}
            params: {default: {suffix: dev}}
            custom:
              names: {dev: shop-dev}
              units: {ReadCapacityUnits: 7, WriteCapacityUnits: "${env:UNITS, 8}"}
              cycle: ${self:custom.cycle}${self:custom.cycle}
              external: ${file(./names.yml)}
            resources:
              Resources:
                Queue: {Type: "AWS::SQS::Queue", Properties: {QueueName: "${ssm:queue}"}}
                Orders:
                  Type: AWS::DynamoDB::Table
                  Properties:
                    TableName: NAME
                    AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
                    KeySchema: [{AttributeName: id, KeyType: HASH}]
                    ProvisionedThroughput: ${self:custom.units}
                    Tags: [{Key: owner, Value: "${env:USER}"}]
            """;

    @TempDir
    Path directory;

    private final List<String> notices = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            billingMode:       | billing:                 | unknown field spec.billing
            keySchema:         | keyschema:               | unknown field spec.keyschema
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
    void shouldReadATableOfAwsControllersForKubernetes() throws IOException {
        assertThat(read(TABLE.replace("tepui.dev/", "dynamodb.services.k8s.aws/")))
                .isEqualTo(read(TABLE));
    }

    @Test
    void shouldReadTheInputOfCreateTableAndTheOutputOfDescribeTable() throws IOException {
        String keys = """
                "TableName": "Orders", "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
                "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],""";
        String expected = read(TABLE).getFirst().json();

        assertThat(read("{" + keys + "\"BillingMode\": \"PAY_PER_REQUEST\"}")
                        .getFirst()
                        .json())
                .isEqualTo(expected);
        String described = "{\"Table\": {" + keys + """
                "TableStatus": "ACTIVE", "ItemCount": 3, "BillingModeSummary": {"BillingMode": "PAY_PER_REQUEST"},
                "ProvisionedThroughput": {"NumberOfDecreasesToday": 0, "ReadCapacityUnits": 0}}}""";
        assertThat(read(described).getFirst().json()).isEqualTo(expected);
        assertThat(notices).isEmpty();
    }

    @Test
    void shouldRejectAnUnknownMemberOfCreateTableButNotOfADescription() throws IOException {
        String table = """
                {"TableName": "Orders", "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
                 "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}], %s}""";

        assertThatThrownBy(() -> read(table.formatted("\"StreamSpecifications\": {}")))
                .hasMessageEndingWith("tables.yaml: unknown field StreamSpecifications");
        String described = """
                "TableStatus": "ACTIVE", "Replicas": [{"RegionName": "eu-west-1"}],
                "TableClassSummary": {"TableClass": "STANDARD_INFREQUENT_ACCESS"},
                "WarmThroughput": {"ReadUnitsPerSecond": 15000, "Status": "ACTIVE"}
                """;
        String json = read(table.formatted(described)).getFirst().json();
        assertThat(json).contains("STANDARD_INFREQUENT_ACCESS", "15000");
        assertThat(notices).singleElement().asString().contains("Replicas: ignored");
    }

    @Test
    void shouldReadTheTablesOfATemplate() throws IOException {
        List<DeclaredTable> tables = read(TEMPLATE);

        assertThat(tables).hasSize(2);
        assertThat(tables.getFirst().json())
                .contains("\"TableName\":\"Orders\"", "\"ReadCapacityUnits\":5", "\"StreamEnabled\":true", "expires")
                .doesNotContain("stage");
        assertThat(tables.getLast().json()).contains("\"TableName\":\"Sessions\"", "\"N\"", "PAY_PER_REQUEST", "shop");
        assertThat(notices)
                .hasSize(4)
                .anyMatch(notice -> notice.contains("named Orders"))
                .anyMatch(notice -> notice.contains("SSESpecification.KMSMasterKeyId: ignored"))
                .anyMatch(notice -> notice.contains("encrypts nothing"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            !Ref Units       | Ref
            {Ref: Units}     | Ref
            !If [Big, 50, 5] | Fn::If
            """)
    void shouldNameTheFunctionThatComputesANeededValue(String value, String function) {
        assertThatThrownBy(() -> read(TEMPLATE.replace("\"5\"", value)))
                .hasMessageContaining("Orders: ProvisionedThroughput uses the intrinsic function " + function);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{Ref: Units}",
                "!Ref Units",
                "!If [Big, !GetAtt A.B, 7]",
                "!If [Small, !Ref Units, 50]",
                "!FindInMap [Sizes, !Ref Stage, Read]",
                "!Sub '${Units}'",
                "!Join ['', [0, !Ref Units]]"
            })
    void shouldUseTheDefaultsOfParameters(String value) throws IOException {
        assertThat(read(DEFAULTS + TEMPLATE.replace("\"5\"", value)).getFirst().json())
                .contains("\"ReadCapacityUnits\":7", "\"TableName\":\"dev-orders\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"!Ref Stored", "!If [Cycle, 1, 2]", "!Sub '${AWS::AccountId}'"})
    void shouldNotGuessWhatTheDefaultsDoNotDetermine(String value) {
        assertThatThrownBy(() -> read(DEFAULTS + TEMPLATE.replace("\"5\"", value)))
                .hasMessageContaining("uses the intrinsic function");
    }

    @Test
    void shouldOmitAPropertyWithoutAValue() throws IOException {
        String template = TEMPLATE.replace("{StreamViewType: NEW_IMAGE}", "!If [Big, {}, !Ref 'AWS::NoValue']");

        assertThat(read(DEFAULTS + template).getFirst().json()).doesNotContain("\"StreamEnabled\":true");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${self:service}-${opt:stage, 'dev'}",
                "shop-${opt:stage, self:provider.stage}",
                "shop-${env:STAGE, ${sls:stage}}",
                "${self:custom.names.${sls:stage}}",
                "shop-${param:suffix}"
            })
    void shouldResolveTheVariablesOfTheServerlessFramework(String name) throws IOException {
        assertThat(read(SERVERLESS.replace("NAME", name)).getFirst().json())
                .contains("\"TableName\":\"shop-dev\"", "\"ReadCapacityUnits\":7", "\"WriteCapacityUnits\":8");
        assertThat(notices).singleElement().asString().contains("Tags: ignored", "${env:USER}");
    }

    @ParameterizedTest
    @CsvSource({
        "shop-${opt:stage}, ${opt:stage}",
        "${self:custom.cycle}, ${self:custom.cycle}",
        "${self:custom.external.orders}, ${file(./names.yml)}"
    })
    void shouldNameAVariableThatTheFileCannotResolve(String name, String variable) {
        assertThatThrownBy(() -> read(SERVERLESS.replace("NAME", name)))
                .hasMessageContaining("Orders: TableName uses the variable " + variable);
    }

    @Test
    void shouldReadOnlyTheTemplatesInTheOutputOfTheCdk() throws IOException {
        for (String name : List.of("cdk.out", "manifest.json", "tree.json", "Shop.assets.json")) {
            Files.writeString(directory.resolve(name), "{\"version\": \"36.0.0\"}");
        }
        for (String folder : List.of("", "assembly-Test", "asset.1f")) {
            Files.writeString(
                    Files.createDirectories(directory.resolve(folder)).resolve("Shop.template.json"),
                    "{\"Resources\": {\"Orders" + folder.length()
                            + "\": {\"Type\": \"AWS::Serverless::SimpleTable\"}}}");
        }

        assertThat(new TableManifests("us-east-1", notices::add).read(List.of(directory)))
                .hasSize(2);
    }

    @Test
    void shouldRejectATableThatIsDeclaredTwice() {
        assertThatThrownBy(() -> read(TABLE + "---\n" + TABLE)).hasMessageContaining("Orders is already declared in");
    }

    @Test
    void shouldRejectAMissingPath() {
        assertThatThrownBy(
                        () -> new TableManifests("us-east-1", notices::add).read(List.of(directory.resolve("absent"))))
                .hasMessageEndingWith("absent: no such file or directory");
    }

    @Test
    void shouldSkipATableWhoseConditionIsFalse() throws IOException {
        String alternatives =
                "Resources:\n" + table("Large", "Condition: Big,", "") + table("Little", "Condition: Small,", "");

        assertThat(read(DEFAULTS + alternatives))
                .singleElement()
                .extracting(DeclaredTable::source)
                .asString()
                .endsWith("Little");
        assertThat(read(DEFAULTS + "Resources:\n" + table("Orders", "Condition: Cycle,", "")))
                .hasSize(1);
        assertThat(notices)
                .satisfiesExactly(
                        skipped -> assertThat(skipped).contains("Large: skipped, because the condition Big is false"),
                        unknown -> assertThat(unknown).contains("the condition Cycle cannot be evaluated"));
    }

    @Test
    void shouldNameAnUnknownPropertyAndItsFile() throws IOException {
        read("Resources:\n" + table("Orders", "", ", StreamSpecifications: {StreamViewType: NEW_IMAGE}"));

        assertThat(notices).singleElement().asString().contains("tables.yaml: Orders: StreamSpecifications: ignored");
    }

    @Test
    void shouldReadJsonThatIsIndentedWithTabs() throws IOException {
        assertThat(read("""
{
\t"TableName": "orders", "BillingMode": "PAY_PER_REQUEST",
\t"AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
\t"KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}]
}""")).hasSize(1);
    }

    @Test
    void shouldReadBooleansAsCloudFormationDoesAndUseTheFilesNamesInErrors() throws IOException {
        String template =
                "Resources:\n" + table("Orders", "", ", TimeToLiveSpecification: {AttributeName: t, Enabled: yes}");

        assertThat(read(template).getFirst().json()).contains("\"Enabled\":true");
        assertThatThrownBy(() -> read(template.replace("yes", "maybe")))
                .hasMessageEndingWith("Orders: TimeToLiveSpecification.Enabled must be true or false");
    }

    @Test
    void shouldRejectARepeatedKeyOnlyIfItConcernsATable() throws IOException {
        String orders = table("Orders", "", "");

        assertThat(read("Resources:\n  Handler: {Type: a, Timeout: 1, Timeout: 2}\n" + orders))
                .hasSize(1);
        assertThatThrownBy(() -> read("Resources:\n" + orders + orders)).hasMessageContaining("duplicate key Orders");
        assertThatThrownBy(() -> read("Resources:\n" + table("Orders", "", ", TableName: other")))
                .hasMessageContaining("duplicate key TableName");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    ['${file(parts/tables.yml)}']                        | Resources
    {Resources: '${file(./parts/tables.yml):Tables}'}    | Tables
    """)
    void shouldReadTheFilesThatAServerlessFileIncludes(String resources, String section) throws IOException {
        Files.createDirectories(directory.resolve("parts"));
        Files.writeString(
                directory.resolve("parts/tables.yml"),
                section + ":\n" + table("Orders", "", "").replace("orders", "'${self:service}-orders'"));

        assertThat(read("service: shop\nresources: " + resources).getFirst().json())
                .contains("shop-orders");
    }

    /** A resource of a template, on one line. */
    private static String table(String id, String attributes, String properties) {
        return "  " + id + ": {Type: 'AWS::DynamoDB::Table', " + attributes + " Properties: {TableName: orders,"
                + " BillingMode: PAY_PER_REQUEST, AttributeDefinitions: [{AttributeName: id, AttributeType: S}],"
                + " KeySchema: [{AttributeName: id, KeyType: HASH}]" + properties + "}}\n";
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
    void shouldCreateATableWithoutTheProtectionThatItAsksForAndPrintANotice() throws IOException {
        assertThat(read(TABLE + "  sseSpecification: {enabled: true}\n  resourcePolicy: '{}'\n"))
                .hasSize(1);

        assertThat(notices)
                .satisfiesExactly(
                        notice -> assertThat(notice).contains("encrypts nothing"),
                        notice -> assertThat(notice).contains("enforces no policy"));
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
        return new TableManifests("us-east-1", notices::add).read(List.of(directory));
    }
}
