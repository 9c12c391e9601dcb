package dev.tepui.e2e.conformance;

import dev.tepui.e2e.application.JavaScript;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.e2e.project.ManualCommands;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the code samples in {@code docs/dax.md} work once the URL is replaced. */
@Conformance
class DaxManualTest {
    private static final String PAGE = "docs/dax.md";
    private static final String URL = "dax://default.shop.svc.cluster.local:8111";

    private final Endpoint endpoint;
    private final Map<String, String> environment;

    DaxManualTest(Endpoint endpoint) {
        this.endpoint = endpoint;
        this.environment = Map.of(
                "TABLE",
                endpoint.simpleTable(),
                "AWS_ACCESS_KEY_ID",
                DynamoDbClients.KEY_ID,
                "AWS_SECRET_ACCESS_KEY",
                DynamoDbClients.KEY_SECRET,
                "AWS_REGION",
                "us-east-1",
                "AWS_EC2_METADATA_DISABLED",
                "true");
    }

    private String code(String language) {
        return ManualCommands.code(PAGE, language)
                .replace(URL, endpoint.accelerator().toString());
    }

    @Test
    void shouldServeTheClientForJava(@TempDir Path directory) throws IOException {
        String code = code("java");
        int body = code.indexOf("\n\n");
        Path program = Files.writeString(
                directory.resolve("Application.java"), """
                import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
                %s

                class Application {
                    public static void main(String[] arguments) throws Exception {
                        %s
                        String table = System.getenv("TABLE");
                        var item = java.util.Map.of("pk", AttributeValue.fromS("java"));
                        client.putItem(request -> request.tableName(table).item(item));
                        System.out.println("found " + client.getItem(r -> r.tableName(table).key(item)).item());
                        System.exit(0);
                    }
                }
                """.formatted(code.substring(0, body), code.substring(body)));

        new ExternalCommand(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(), environment, directory)
                .run(List.of("-cp", System.getProperty("java.class.path"), program.toString()))
                .ok()
                .shows("found {pk=AttributeValue(S=java)}");
    }

    @SystemTest
    @Test
    void shouldServeTheClientForJavaScript() throws IOException {
        ExternalCommand.require("the client of DAX for JavaScript", JavaScript.isInstalled());
        String program = "manual.mjs";
        Files.writeString(JavaScript.DIRECTORY.resolve(program), """
                %s
                const TableName = process.env.TABLE;
                await client.put({ TableName, Item: { pk: "js", numbers: [12.5] } });
                console.log("found", JSON.stringify((await client.get({ TableName, Key: { pk: "js" } })).Item));
                process.exit(0);
                """.formatted(code("js")));

        new ExternalCommand("node", environment, JavaScript.DIRECTORY)
                .run(List.of(program))
                .ok()
                .shows("found {", "\"numbers\":[12.5]");
    }
}
