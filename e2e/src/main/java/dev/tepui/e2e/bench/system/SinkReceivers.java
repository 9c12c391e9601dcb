package dev.tepui.e2e.bench.system;

import com.sun.net.httpserver.HttpServer;
import dev.tepui.e2e.kafka.KafkaBroker;
import dev.tepui.e2e.kafka.TopicReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Minimal receivers for each kind of sink. They pass the JSON that arrives to a consumer and accept it at once. */
public final class SinkReceivers implements AutoCloseable {
    private final Consumer<String> onReceipt;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final HttpServer server;
    private volatile boolean closed;
    private volatile Exception failure;

    /** Starts the HTTP endpoint. The consumer must be thread-safe. */
    public SinkReceivers(Consumer<String> onReceipt) throws IOException {
        this.onReceipt = onReceipt;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                onReceipt.accept(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
    }

    /** The URL of the HTTP endpoint. */
    public String url() {
        return "http://" + server.getAddress().getAddress().getHostAddress() + ":"
                + server.getAddress().getPort() + "/";
    }

    /** Starts a function instance that polls the Lambda Runtime API; the argument is its variable's value. */
    public void startFunction(String runtimeApi) {
        String invocations = "http://" + runtimeApi + "/2018-06-01/runtime/invocation/";
        start(() -> {
            while (!closed) {
                HttpResponse<String> event = send(HttpRequest.newBuilder(URI.create(invocations + "next")));
                onReceipt.accept(event.body());
                String id = event.headers()
                        .firstValue("Lambda-Runtime-Aws-Request-Id")
                        .orElseThrow();
                send(HttpRequest.newBuilder(URI.create(invocations + id + "/response"))
                        .POST(HttpRequest.BodyPublishers.ofString("null")));
            }
            return null;
        });
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() / 100 != 2) {
            throw new IOException("the Runtime API responded with " + response.statusCode() + ": " + response.body());
        }
        return response;
    }

    /** Starts a consumer of a topic's committed records. */
    public void startConsumer(KafkaBroker broker, String topic) {
        start(() -> {
            try (TopicReader reader = new TopicReader(broker, topic)) {
                while (!closed) {
                    reader.poll().forEach(record -> onReceipt.accept(record.value()));
                }
            }
            return null;
        });
    }

    private void start(Callable<Void> receiver) {
        threads.execute(() -> {
            try {
                receiver.call();
            } catch (Exception e) {
                failure = e;
            }
        });
    }

    /** Throws if a receiver has failed. */
    public void check() {
        if (failure != null) {
            throw new IllegalStateException("a sink's receiver failed", failure);
        }
    }

    @Override
    public void close() {
        closed = true;
        server.stop(0);
        http.shutdownNow();
        threads.close();
    }
}
