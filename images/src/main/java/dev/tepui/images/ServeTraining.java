package dev.tepui.images;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs {@code tepui serve} with typical requests, so that the JVM writes an AOT cache of the classes that it loads. */
final class ServeTraining {
    private static final String READY = "Tepui is serving at ";
    private static final int TIMEOUT_MINUTES = 10;

    /** The standalone server accepts any credentials. SDKs always send this header, so the training does too. */
    private static final String AUTHORIZATION = "AWS4-HMAC-SHA256 Credential=training/20200101/us-east-1/dynamodb/"
            + "aws4_request, SignedHeaders=host;x-amz-date, Signature=" + "0".repeat(64);

    private ServeTraining() {}

    /** Writes the cache; throws if the server fails or rejects a request. */
    static void writeCache(Checkout checkout, Path launcher, Path cache) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        launcher.toString(), "serve", "--port", "0", "--exit-on-stdin-close")
                // A relative path needs no quoting in the variable.
                .directory(cache.getParent().toFile())
                .redirectError(Redirect.INHERIT);
        builder.environment().put("TEPUI_JAVA_OPTIONS", "-XX:AOTCacheOutput=" + cache.getFileName());
        Process server = builder.start();
        CompletableFuture.delayedExecutor(TIMEOUT_MINUTES, TimeUnit.MINUTES).execute(server::destroyForcibly);
        try (BufferedReader output = server.inputReader()) {
            String line = output.readLine();
            if (line == null || !line.startsWith(READY)) {
                throw new IllegalStateException("tepui serve did not start for the training run: " + line);
            }
            sendRequests(requests(checkout), URI.create(line.substring(READY.length())));
            server.getOutputStream().close();
            List<String> rest = output.lines().toList();
            if (server.waitFor() != 0 || !Files.exists(cache)) {
                throw new IllegalStateException(
                        "the training run wrote no AOT cache and exited with code " + server.exitValue() + ": " + rest);
            }
        } finally {
            server.destroyForcibly();
        }
    }

    /** Returns the weight, operation and body of each request with which the storage node is trained. */
    private static List<String[]> requests(Checkout checkout) throws IOException {
        return Files.readString(checkout.built("storage-node/target/classes/training/requests.txt"))
                .replaceAll("\n +", " ")
                .replaceAll("\\$(KEY|TEXT)", "1")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" ", 3))
                .toList();
    }

    private static void sendRequests(List<String[]> requests, URI endpoint) throws IOException, InterruptedException {
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            for (String[] fields : requests) {
                HttpRequest request = HttpRequest.newBuilder(endpoint)
                        .header("Content-Type", "application/x-amz-json-1.0")
                        .header("X-Amz-Target", "DynamoDB_20120810." + fields[1])
                        .header("X-Amz-Date", "20200101T000000Z")
                        .header("Authorization", AUTHORIZATION)
                        .POST(HttpRequest.BodyPublishers.ofString(fields[2]))
                        .build();
                HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
                if (response.statusCode() != 200) {
                    throw new IllegalStateException(fields[1] + " failed in the training run: " + response.body());
                }
            }
        }
    }
}
