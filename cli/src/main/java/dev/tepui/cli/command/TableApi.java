package dev.tepui.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.kubernetes.Credentials;
import dev.tepui.cli.kubernetes.PoolApi;
import dev.tepui.cli.kubernetes.PoolRoute;
import dev.tepui.cli.kubernetes.Tunnel;
import dev.tepui.cli.manifest.Names;
import dev.tepui.cli.view.ChangesScreen;
import dev.tepui.crd.v1alpha1.Table;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/** A connection to the pool of one table, for the operations that no SDK has. */
final class TableApi {
    private static final Duration POLL = Duration.ofMillis(200);

    private final PoolApi api;
    private final Credentials credentials;
    private final Terminal terminal;
    private final Table table;

    /** What a command does with the connection. */
    interface Use {
        int run(TableApi api) throws IOException, InterruptedException;
    }

    private TableApi(PoolApi api, Credentials credentials, Terminal terminal, Table table) {
        this.api = api;
        this.credentials = credentials;
        this.terminal = terminal;
        this.table = table;
    }

    /** Connects, and returns the exit code of the use. */
    static int use(Cluster cluster, Terminal terminal, Table table, CredentialOptions credentials, Use use)
            throws IOException, InterruptedException {
        try (PoolRoute pool = PoolRoute.open(cluster, Names.poolOf(table), terminal::note);
                Tunnel tunnel = Tunnel.open(cluster, pool, 0, warning -> terminal.note("warning: " + warning))) {
            PoolApi api = new PoolApi(tunnel.endpoint(), pool.region());
            return use.run(new TableApi(api, credentials.obtain(cluster, pool, api), terminal, table));
        }
    }

    static ObjectNode request() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Adds the table's name to a request, and sends it. */
    ObjectNode call(String operation, ObjectNode request) throws IOException, InterruptedException {
        return (ObjectNode) api.call(
                "Tepui." + operation, request.deepCopy().put("TableName", table.getSpec().tableName), credentials);
    }

    /** Starts a job that reads changes, and returns its ID. */
    String start(String operation, ObjectNode request) throws IOException, InterruptedException {
        return call(operation, request).path("JobId").asText();
    }

    /**
     * Shows the progress of a job until it has completed, and returns its result with all skipped keys.
     *
     * @param onTimeout the message if the job takes longer
     */
    ObjectNode await(String job, Duration timeout, String onTimeout) throws IOException, InterruptedException {
        Instant deadline = Instant.now().plus(timeout);
        ObjectNode request = request().put("JobId", job);
        ObjectNode state = call("DescribeChangeJob", request);
        try {
            while (state.path("Status").asText().equals("RUNNING")) {
                if (Instant.now().isAfter(deadline)) {
                    throw new CommandException(ExitCode.TIMEOUT, onTimeout);
                }
                terminal.progress(ChangesScreen.progress(state));
                LockSupport.parkNanos(POLL.toNanos());
                state = call("DescribeChangeJob", request);
            }
        } finally {
            terminal.endProgress();
        }
        if (!state.path("Status").asText().equals("COMPLETED")) {
            throw new CommandException(ChangesScreen.failure(state));
        }
        for (JsonNode token = state.remove("NextToken"); token != null; ) {
            ObjectNode page = call("DescribeChangeJob", request.set("NextToken", token));
            state.withArray("SkippedKeys").addAll(page.withArray("SkippedKeys"));
            token = page.get("NextToken");
        }
        return state;
    }
}
