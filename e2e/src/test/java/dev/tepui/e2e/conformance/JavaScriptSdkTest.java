package dev.tepui.e2e.conformance;

import dev.tepui.e2e.application.JavaScript;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.testing.GoldenFile;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SystemTest;
import dev.tepui.testing.TestEnvironment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the tests in {@code src/test/javascript}, which cover the AWS SDK for JavaScript and libraries built on it. */
@SystemTest
@Conformance
class JavaScriptSdkTest {
    private static final String SDK_REQUESTS = "storage-node/src/test/resources/sdk/requests.txt";

    private final Endpoint endpoint;

    JavaScriptSdkTest(Endpoint endpoint) {
        this.endpoint = endpoint;
    }

    @Test
    void shouldServeAnApplicationInJavaScript() throws IOException {
        run("client.test.mjs");
    }

    @Test
    void shouldFindDocumentsByTheirVectors() throws IOException {
        run("vectors.test.mjs");
    }

    @Test
    void shouldServeAnApplicationWithDaxOverTls() throws IOException {
        run("dax.test.mjs");
    }

    @Test
    void shouldScaleTables() throws IOException {
        run("scaling.test.mjs");
    }

    @Test
    void shouldServeMappersSessionStoresAndATableBrowser() throws IOException {
        run("dynamoose.test.mjs", "electrodb.test.mjs", "sessions.test.mjs", "dynamodb-admin.test.mjs");
    }

    @Test
    void shouldExportFilteredItemsAndPutThemInBulk() throws IOException {
        TestEnvironment.assumeSupported(
                endpoint.buckets() != null, "the test reads and writes the files of the pool's buckets");
        run("bulk.test.mjs");
    }

    @Test
    void shouldServeTimestampsInsightsKinesisAndTagConditions() throws IOException {
        run("operations.test.mjs");
    }

    /** The storage node's {@code SdkModelTest} compares that list with the API. */
    @Test
    void shouldListTheRequestsOfTheInstalledSdk() throws IOException {
        run("model.test.mjs");
    }

    private void run(String... scripts) throws IOException {
        ExternalCommand.require("the AWS SDK for JavaScript", JavaScript.isInstalled());
        JavaScript.script("tables.mjs");
        List<String> arguments = new ArrayList<>(List.of("--test", "--test-reporter=tap"));
        for (String script : scripts) {
            JavaScript.script(script);
            arguments.add(script);
        }
        Map<String, String> environment = new HashMap<>(Map.of(
                "TEPUI_CONFORMANCE_ACCELERATOR",
                endpoint.secureAccelerator().toString(),
                "TEPUI_CONFORMANCE_ENDPOINT",
                endpoint.uri().toString(),
                "AWS_ENDPOINT_URL_DYNAMODB",
                endpoint.uri().toString(),
                "AWS_REGION",
                "us-east-1",
                "AWS_ACCESS_KEY_ID",
                DynamoDbClients.KEY_ID,
                "AWS_SECRET_ACCESS_KEY",
                DynamoDbClients.KEY_SECRET,
                "TEPUI_SDK_REQUESTS",
                ProjectFiles.find().root().resolve(SDK_REQUESTS).toString(),
                "TEPUI_GOLDEN_UPDATE",
                String.valueOf(GoldenFile.isUpdating())));
        if (endpoint.buckets() != null) {
            environment.put("TEPUI_BUCKETS", endpoint.buckets().toString());
        }
        if (endpoint.certificates() != null) {
            environment.put(
                    "NODE_EXTRA_CA_CERTS",
                    endpoint.certificates().resolve("ca.crt").toString());
        }

        ExternalCommand.Output output = new ExternalCommand("node", environment, JavaScript.DIRECTORY).run(arguments);

        System.out.println(output.text());
        output.ok().shows("# fail 0");
    }
}
