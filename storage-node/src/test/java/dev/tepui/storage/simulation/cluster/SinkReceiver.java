package dev.tepui.storage.simulation.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.feature.sink.consumer.Post;
import dev.tepui.storage.feature.sink.consumer.Poster;
import dev.tepui.storage.feature.sink.lambda.FunctionRuntime;
import dev.tepui.storage.feature.sink.lambda.RuntimeApiServer;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Links;
import dev.tepui.storage.simulation.kernel.SimulatedProcess;
import dev.tepui.storage.simulation.kernel.Situation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The destinations of all stream sinks. A sink's URL is {@code http://NAME/}, and that of its dead letters is
 * {@code http://NAME/letters}. The host may end with {@code .sinks}. The function belongs to the sink
 * {@link #FUNCTION}, whose Secret has the same name.
 */
public final class SinkReceiver {
    public static final String FUNCTION = "function";

    private static final String AWS_KEY = "'AWS_ACCESS_KEY_ID': 'id', 'AWS_SECRET_ACCESS_KEY': 'secret'";
    private static final int INSTANCES = 2;
    private static final int INVOCATION_MAX_MICROS = 20_000;

    final Path credentials;

    /** The stored name of the function's Secret; null until it is deployed. */
    String functionSecret;

    private final SimulatedProcess process;
    private final Map<String, SinkHandler> handlers = new HashMap<>();
    private double failingShare;

    SinkReceiver(EventLoop loop, Path credentials) {
        this.credentials = credentials;
        process = new SimulatedProcess(loop, "receiver", () -> 0);
        String secrets = Stream.of("", SimulatedAccount.RED.id + "~")
                .map(prefix ->
                        "'%s%s': {'token': '%s'}, '%1$saws': {%s}".formatted(prefix, FUNCTION, "t".repeat(32), AWS_KEY))
                .collect(Collectors.joining(", "));
        try {
            Files.writeString(credentials, ("{'secrets': {" + secrets + "}}").replace('\'', '"'));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sets the share of requests and invocations that fail. */
    public void degrade(double failing) {
        failingShare = failing;
    }

    public SinkHandler handler(String sink) {
        return handlers.computeIfAbsent(sink, absent -> new SinkHandler());
    }

    Poster connect(Links links, SimulatedProcess sender) {
        return post -> {
            process.loop().faultPoints().pass("post " + post.url());
            return links.call(
                    sender, process, post.timeoutMillis(), () -> CompletableFuture.completedFuture(receive(post)));
        };
    }

    private Poster.Response receive(Post post) {
        URI url = URI.create(post.url());
        SinkHandler handler = handler(url.getHost().replace(".sinks", ""));
        if (handler.isDown || process.loop().chance(failingShare)) {
            return new Poster.Response(503, null, null, new Bytes(new byte[0]));
        }
        JsonNode body = Response.parse(post.body());
        if (body.has("Records")) {
            byte[] response = handler.invoke(body);
            return response == null
                    ? new Poster.Response(500, null, null, new Bytes(new byte[0]))
                    : new Poster.Response(200, null, null, new Bytes(response));
        }
        return new Poster.Response(
                handler.accept(body.findParents("data"), url.getPath().equals("/letters")),
                null,
                null,
                new Bytes(new byte[0]));
    }

    void startInstances(SimulatedProcess member, RuntimeApiServer.Parts functions) {
        for (int instance = 0; instance < INSTANCES; instance++) {
            new FunctionRuntime(
                            functions,
                            functionSecret,
                            task -> member.execute(task, member.random().nextInt(INVOCATION_MAX_MICROS)),
                            this::invoke)
                    .start();
        }
    }

    private byte[] invoke(byte[] event) {
        process.loop().reach(Situation.FUNCTION_INVOKED);
        return process.loop().chance(failingShare) ? null : handler(FUNCTION).invoke(Response.parse(event));
    }
}
