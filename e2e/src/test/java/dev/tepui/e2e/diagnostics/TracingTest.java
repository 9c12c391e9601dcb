package dev.tepui.e2e.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.client.SimpleTables;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.testing.ProjectFiles;
import io.opentelemetry.instrumentation.awssdk.v2_2.AwsSdkTelemetry;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** A real member exports spans to a fake collector. */
@Timeout(180)
class TracingTest {
    private static final Map<String, AttributeValue> ITEM = Map.of("pk", AttributeValue.fromS("private-key"));
    private static final Queue<Span> SPANS = new ConcurrentLinkedQueue<>();

    /** The collector hangs while a test holds this lock. */
    private static final Object COLLECTING = new Object();

    private static HttpServer collector;
    private static StandalonePool pool;
    private static DynamoDbClient plain;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        collector = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        collector.createContext("/v1/traces", exchange -> {
            synchronized (COLLECTING) {
                try (exchange) {
                    ExportTraceServiceRequest.parseFrom(exchange.getRequestBody())
                            .getResourceSpansList()
                            .forEach(member ->
                                    member.getScopeSpansList().forEach(scope -> SPANS.addAll(scope.getSpansList())));
                    exchange.sendResponseHeaders(200, -1);
                }
            }
        });
        collector.start();
        ProjectFiles project = ProjectFiles.find();
        Map<String, String> settings = Map.of(
                "TEPUI_GROUPS",
                "1",
                "TEPUI_OTLP_ENDPOINT",
                "http://127.0.0.1:" + collector.getAddress().getPort());
        pool = StandalonePool.start(project, directory, 1, project.fastStartOptions(), addresses -> settings);
        plain = DynamoDbClients.balancing(pool.addresses(), new ExecutionInterceptor() {});
        SimpleTables.create(plain, "orders");
    }

    @AfterAll
    static void stop() {
        pool.close();
        collector.stop(0);
        plain.close();
    }

    @Test
    void shouldAddSpansBelowThoseOfAnInstrumentedSdk() {
        InMemorySpanExporter own = InMemorySpanExporter.create();
        OpenTelemetrySdk application = OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder()
                        .addSpanProcessor(SimpleSpanProcessor.create(own))
                        .build())
                .build();
        try (DynamoDbClient client = DynamoDbClients.balancing(
                pool.addresses(), AwsSdkTelemetry.create(application).createExecutionInterceptor())) {
            client.putItem(put -> put.tableName("orders").item(ITEM));
        }
        SpanData call = own.getFinishedSpanItems().getFirst();

        Span server = awaitChildOf(call.getSpanId());

        assertThat(server.getName()).isEqualTo("PutItem orders");
        assertThat(hex(server.getTraceId())).isEqualTo(call.getTraceId());
        List<Span> phases = childrenOf(hex(server.getSpanId()));
        assertThat(phases).extracting(Span::getName).containsSubsequence("processing", "disk", "response");
        assertThat(phases.getLast().getEndTimeUnixNano()).isEqualTo(server.getEndTimeUnixNano());
        assertThat(server.toString() + phases).doesNotContain("private-key");
    }

    @Test
    void shouldTraceOnlySampledRequests() {
        get("not hexadecimal", "01");
        get("00000000000000a1", "00");
        get("00000000000000a2", "01");

        assertThat(awaitChildOf("00000000000000a2").getName()).isEqualTo("GetItem orders");
        assertThat(childrenOf("00000000000000a1")).isEmpty();
        assertThat(childrenOf("")).isEmpty();
    }

    @Test
    void shouldOnlyDropSpansWhileTheCollectorHangs() {
        int requests = 1_000;
        synchronized (COLLECTING) {
            IntStream.range(0, requests).forEach(request -> get("00000000000000b1", "01"));
        }

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            get("00000000000000b2", "01");
            return !childrenOf("00000000000000b2").isEmpty();
        });
        assertThat(Set.copyOf(childrenOf("00000000000000b1"))).hasSizeBetween(1, requests);
    }

    private static void get(String parent, String flags) {
        plain.getItem(get -> get.tableName("orders")
                .key(ITEM)
                .overrideConfiguration(request ->
                        request.putHeader("traceparent", "00-" + "1".repeat(32) + "-" + parent + "-" + flags)));
    }

    private static Span awaitChildOf(String parent) {
        return await().atMost(Duration.ofMinutes(1))
                .until(() -> childrenOf(parent), spans -> !spans.isEmpty())
                .getFirst();
    }

    private static List<Span> childrenOf(String parent) {
        return SPANS.stream()
                .filter(span -> hex(span.getParentSpanId()).equals(parent))
                .toList();
    }

    private static String hex(ByteString id) {
        return HexFormat.of().formatHex(id.toByteArray());
    }
}
