package dev.tepui.operator.nodeclient;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An admin API that records its requests and returns a configured response. It issues the fencing token 7. */
final class StubMember implements AutoCloseable {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> recipients = new CopyOnWriteArrayList<>();
    private final ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore arrivals = new Semaphore(0);
    private final HttpServer server;
    private volatile CountDownLatch hanging = new CountDownLatch(0);
    private volatile String token;
    private volatile int status = 200;
    private volatile String body = "{}";

    StubMember(String host) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName(host), 0), 0);
        server.setExecutor(handlers);
        server.createContext("/", this::respond);
        server.createContext("/v1/fences", exchange -> send(exchange, 200, "{\"token\":7}"));
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    void respondWith(String newBody) {
        body = newBody;
    }

    void respondWithStatus(int newStatus) {
        status = newStatus;
    }

    /** Delays the responses to the following requests until the returned latch is released. */
    CountDownLatch hang() {
        CountDownLatch end = new CountDownLatch(1);
        hanging = end;
        return end;
    }

    /** Responds to the following requests immediately. Earlier requests keep waiting. */
    void stopHanging() {
        hanging = new CountDownLatch(0);
    }

    void awaitRequest() throws InterruptedException {
        arrivals.acquire();
    }

    /** Returns the method, URI, authorization and body of each request. */
    List<String> requests() {
        return requests;
    }

    /** Returns the pool, member and pool ID that each request is addressed to. */
    List<String> recipients() {
        return recipients;
    }

    /** Returns the fencing token of the last request. */
    String token() {
        return token;
    }

    @Override
    public void close() {
        server.stop(0);
        handlers.shutdownNow();
    }

    private void respond(HttpExchange exchange) throws IOException {
        String received = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                + exchange.getRequestHeaders().getFirst("Authorization") + " " + received);
        recipients.add(Stream.of("Tepui-Pool", "Tepui-Member", "Tepui-Pool-Id")
                .map(header -> String.valueOf(exchange.getRequestHeaders().getFirst(header)))
                .collect(Collectors.joining(" ")));
        token = exchange.getRequestHeaders().getFirst("Tepui-Fencing-Token");
        CountDownLatch end = hanging;
        arrivals.release();
        try {
            end.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
        send(exchange, status, body);
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }
}
