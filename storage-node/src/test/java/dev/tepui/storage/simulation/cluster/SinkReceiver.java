package dev.tepui.storage.simulation.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.background.sink.Post;
import dev.tepui.storage.background.sink.Poster;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Links;
import dev.tepui.storage.simulation.kernel.SimulatedProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The HTTP endpoint of all stream sinks. It records the events that it accepts. */
public final class SinkReceiver {
    private final SimulatedProcess process;
    private final List<JsonNode> events = new ArrayList<>();
    private double failingShare;

    SinkReceiver(EventLoop loop) {
        process = new SimulatedProcess(loop, "receiver", () -> 0);
    }

    /** Sets the share of requests that get status 503. */
    public void degrade(double failing) {
        failingShare = failing;
    }

    /** Returns the CloudEvents in the order of their arrival, with repetitions. */
    public List<JsonNode> events() {
        return events;
    }

    Poster connect(Links links, SimulatedProcess sender) {
        return post -> links.call(
                sender, process, post.timeoutMillis(), () -> CompletableFuture.completedFuture(receive(post)));
    }

    private Poster.Response receive(Post post) {
        if (process.loop().chance(failingShare)) {
            return new Poster.Response(503, null);
        }
        JsonNode body = Response.parse(post.body());
        (body.isArray() ? body : List.of(body)).forEach(events::add);
        return new Poster.Response(204, null);
    }
}
