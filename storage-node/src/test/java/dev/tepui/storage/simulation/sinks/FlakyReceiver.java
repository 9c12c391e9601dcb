package dev.tepui.storage.simulation.sinks;

import dev.tepui.storage.background.sink.Post;
import dev.tepui.storage.background.sink.Poster;
import dev.tepui.storage.simulation.VirtualTime;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/**
 * Simulates all stream sink receivers. They accept events, fail before or after accepting them, report that they are
 * busy, respond too late, and reject every request that contains a poison event. Dead-letter targets accept poison
 * events.
 */
final class FlakyReceiver implements Poster {
    /** An accepted event. */
    record Arrival(String id, String type, String item, String sequence, boolean poison, boolean deadLetter) {}

    private final VirtualTime time;
    private final RandomGenerator random;
    private final Map<String, List<Arrival>> arrivals = new LinkedHashMap<>();
    double failing = 0.3;

    /** URLs that respond only with 503. */
    final Set<String> down = new HashSet<>();

    /** Requests with more events are rejected as too large. */
    int eventsMax = Integer.MAX_VALUE;

    private int failed;

    FlakyReceiver(VirtualTime time, RandomGenerator random) {
        this.time = time;
        this.random = random;
    }

    /** Returns the events that a URL has accepted, in order and possibly with duplicates. */
    List<Arrival> at(String url) {
        return arrivals.computeIfAbsent(url, absent -> new ArrayList<>());
    }

    int failed() {
        return failed;
    }

    @Override
    public CompletionStage<Response> post(Post post) {
        CompletableFuture<Response> response = new CompletableFuture<>();
        time.schedule(() -> arrive(post, response), random.nextInt(20));
        return response;
    }

    private void arrive(Post post, CompletableFuture<Response> response) {
        if (down.contains(post.url())) {
            respond(response, new Response(503, null), 5);
            return;
        }
        if (random.nextDouble() >= failing) {
            respond(response, take(post), random.nextInt(10));
            return;
        }
        failed++;
        switch (random.nextInt(5)) {
            case 0 -> fail(response, 5);
            case 1 -> {
                take(post);
                fail(response, (int) post.timeoutMillis());
            }
            case 2 -> {
                // The receiver hangs and accepts the events after the sender has timed out.
                fail(response, (int) post.timeoutMillis());
                time.schedule(() -> take(post), post.timeoutMillis() + random.nextInt(3_000));
            }
            case 3 -> respond(response, new Response(503, random.nextBoolean() ? "1" : null), 5);
            default -> respond(response, new Response(500, null), 5);
        }
    }

    private void respond(CompletableFuture<Response> answer, Response response, int inMillis) {
        time.schedule(() -> answer.complete(response), inMillis);
    }

    private void fail(CompletableFuture<Response> response, int inMillis) {
        time.schedule(() -> response.completeExceptionally(new IllegalStateException("no response")), inMillis);
    }

    private Response take(Post post) {
        List<Arrival> events = events(post).stream().map(FlakyReceiver::arrival).toList();
        if (events.size() > eventsMax) {
            return new Response(413, null);
        }
        if (events.stream().anyMatch(event -> event.poison() && !event.deadLetter())) {
            return new Response(422, null);
        }
        at(post.url()).addAll(events);
        return new Response(200, null);
    }

    private static List<JsonObject> events(Post post) {
        String text = new String(post.body(), StandardCharsets.UTF_8);
        return post.contentType().startsWith("application/cloudevents-batch+json")
                ? new JsonArray(text).stream().map(JsonObject.class::cast).toList()
                : List.of(new JsonObject(text));
    }

    private static Arrival arrival(JsonObject event) {
        JsonObject images = event.getJsonObject("data").getJsonObject("dynamodb");
        JsonObject image = images.getJsonObject("NewImage", images.getJsonObject("OldImage", new JsonObject()));
        return new Arrival(
                event.getString("id"),
                event.getString("type"),
                event.getString("subject"),
                event.getString("sequence"),
                image.containsKey("poison"),
                event.containsKey("tepuierrordest"));
    }
}
