package dev.tepui.e2e.conformance;

import dev.tepui.e2e.application.JavaScript;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.testing.ProjectFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * A child process that accepts DynamoDB requests over HTTP and executes them with one of Amazon's DAX clients, so that
 * tests use every client through the same interface.
 *
 * @param client sends its requests through that DAX client
 */
record DaxBridge(Process process, DynamoDbClient client) implements AutoCloseable {
    private static final Path MODULE = ProjectFiles.find().root().resolve("e2e");
    private static final String PORT = "port=";
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "AWS_REGION",
            "us-east-1",
            "AWS_ACCESS_KEY_ID",
            DynamoDbClients.KEY_ID,
            "AWS_SECRET_ACCESS_KEY",
            DynamoDbClients.KEY_SECRET);

    /** The DAX clients that {@code build/install-clients} installs, by the version of the SDK that they belong to. */
    enum Client {
        JAVA_1,
        JAVASCRIPT_2,
        JAVASCRIPT_3
    }

    static DaxBridge start(Client client, URI accelerator) throws IOException {
        ProcessBuilder command = switch (client) {
            case JAVA_1 -> java(accelerator);
            case JAVASCRIPT_2 -> javaScript("2", accelerator);
            case JAVASCRIPT_3 -> javaScript("3", accelerator);
        };
        Process process = command.start();
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(PORT)) {
                Thread.ofVirtual().start(() -> output.lines().forEach(System.out::println));
                URI bridge = URI.create("http://127.0.0.1:" + line.substring(PORT.length()));
                return new DaxBridge(process, DynamoDbClients.withoutRetries(bridge));
            }
            System.out.println(line);
        }
        throw new IOException("The bridge to the DAX client " + client + " exited. Its output is above.");
    }

    private static ProcessBuilder java(URI accelerator) throws IOException {
        Path source = MODULE.resolve("src/test/dax-java-1");
        Path libraries = MODULE.resolve("target/dax-java-1");
        Path installed = libraries.resolve("pom.xml");
        ExternalCommand.require(
                "the DAX client for Java 1",
                Files.exists(installed) && Files.mismatch(source.resolve("pom.xml"), installed) < 0);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ExternalCommand(java, ENVIRONMENT, source)
                .command(List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        libraries + "/*",
                        "DaxBridge.java",
                        accelerator.toString()));
    }

    private static ProcessBuilder javaScript(String version, URI accelerator) throws IOException {
        ExternalCommand.require("the AWS SDK for JavaScript", JavaScript.isInstalled());
        return new ExternalCommand("node", ENVIRONMENT, JavaScript.DIRECTORY)
                .command(List.of(JavaScript.script("dax-bridge.mjs").toString(), version, accelerator.toString()));
    }

    @Override
    public void close() throws IOException {
        client.close();
        process.getOutputStream().close();
    }
}
