package dev.tepui.storage.simulation.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tepui.admin.KeptState;
import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.World;
import java.time.Duration;

/** Deletes and brings back the tables and backups of one account, as the operator does. Every method blocks. */
public final class Deletions {
    public static final Duration TERM = Duration.ofDays(7);

    private final World world;
    private final Client client;

    public Deletions(World world, Client client) {
        this.world = world;
        this.client = client;
    }

    /** Requests once that a table, by its name, or a backup, by its ID, is kept. */
    public Response request(KeptState.Kind kind, String target) {
        return client.change(
                "POST",
                "/v1/kept",
                "{'kind': '%s', 'target': '%s', 'seconds': %d, 'discardUnreplicatedWrites': false}"
                        .formatted(kind, target, TERM.toSeconds()));
    }

    /** Begins to delete a table as soon as the pool accepts that, and returns its ID. */
    public String begin(String table) {
        String id = client.read("/v1/tables/" + table).expecting().text("/id");
        world.await(
                "the deletion of " + table,
                () -> !request(KeptState.Kind.TABLE, table)
                        .expecting("NotFound", "ResourceInUse")
                        .error()
                        .equals("ResourceInUse"));
        return id;
    }

    /** Deletes a table, waits until its name is free, and returns its ID. */
    public String keep(String table) {
        String id = begin(table);
        awaitGone(table);
        return id;
    }

    public void awaitGone(String table) {
        world.await(
                "the name " + table + " to be free",
                () -> !client.read("/v1/tables/" + table).isSuccess());
    }

    public Response undo(String id) {
        return client.change("PUT", "/v1/kept/" + id, "{'resource': 'table'}");
    }

    public Response purge(String id) {
        return client.change("DELETE", "/v1/kept/" + id, "");
    }

    /** Returns what is kept with that ID; a missing node if nothing is. */
    public JsonNode find(String id) {
        return client.read("/v1/kept")
                .expecting()
                .body()
                .get("kept")
                .valueStream()
                .filter(kept -> kept.get("id").asText().equals(id))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
