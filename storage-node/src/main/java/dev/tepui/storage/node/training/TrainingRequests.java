package dev.tepui.storage.node.training;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;

/**
 * The signed HTTP requests of a training run or a warm-up, from the templates in {@code training/}.
 *
 * @param setUp the requests to send once, in order
 * @param workload the requests to send repeatedly; their signatures are valid for 15 minutes
 */
record TrainingRequests(List<String> setUp, List<String> workload) {
    static final String REGION = "us-east-1";
    static final String KEY_ID = "AKIATRAINING";
    private static final String SECRET = "the-secret-of-a-pool-that-holds-no-data";

    static final String ACCESS_FILE = """
            {"authentication": "Required", "keys": [{"id": "%s", "secret": "%s"}]}""".formatted(KEY_ID, SECRET);

    private static final int KEYS = 2_000;

    static TrainingRequests load() throws IOException {
        return load("requests", SECRET);
    }

    static TrainingRequests load(String name, String secret) throws IOException {
        List<String> setUp = new ArrayList<>();
        List<String> workload = new ArrayList<>();
        Random random = new Random(1);
        for (String template : templates(name)) {
            String[] fields = template.split("\\s+", 3);
            if (fields[0].equals("once")) {
                setUp.add(signed(fields[1], fill(fields[2], random), secret));
                continue;
            }
            for (int i = Integer.parseInt(fields[0]); i > 0; i--) {
                workload.add(signed(fields[1], fill(fields[2], random), secret));
            }
        }
        Collections.shuffle(workload, random);
        return new TrainingRequests(setUp, workload);
    }

    private static List<String> templates(String name) throws IOException {
        try (InputStream in = TrainingRequests.class.getResourceAsStream("/training/" + name + ".txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceAll("\n +", " ")
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        }
    }

    private static String fill(String template, Random random) {
        return template.replace("$KEY", Integer.toString(random.nextInt(KEYS)))
                .replace("$TEXT", "x".repeat(1 + random.nextInt(1_500)));
    }

    private static String signed(String operation, String body, String secret) {
        SdkHttpRequest request = SdkHttpRequest.builder()
                .method(SdkHttpMethod.POST)
                .uri(URI.create("http://localhost/"))
                .putHeader("Content-Type", "application/x-amz-json-1.0")
                .putHeader("X-Amz-Target", "DynamoDB_20120810." + operation)
                .build();
        StringBuilder head = new StringBuilder("POST / HTTP/1.1\r\n");
        AwsV4HttpSigner.create()
                .sign(signing -> signing.request(request)
                        .identity(AwsBasicCredentials.create(KEY_ID, secret))
                        .payload(ContentStreamProvider.fromUtf8String(body))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "dynamodb")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, REGION))
                .request()
                .forEachHeader((name, values) -> head.append(name + ": " + values.getFirst() + "\r\n"));
        return withBody(head.toString(), body);
    }

    /** A request to the admin port, such as {@code GET /ready}. */
    static String admin(String methodAndPath, String body) {
        return withBody(methodAndPath + " HTTP/1.1\r\nHost: localhost\r\n", body);
    }

    private static String withBody(String head, String asciiBody) {
        return head + "Content-Length: " + asciiBody.length() + "\r\n\r\n" + asciiBody;
    }
}
