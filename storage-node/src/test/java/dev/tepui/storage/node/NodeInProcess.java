package dev.tepui.storage.node;

import dev.tepui.storage.group.consensus.Replica;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs a node inside the test's JVM, without {@link Main}, which would exit the JVM. */
public final class NodeInProcess implements AutoCloseable {
    /** Retains stream records regardless of their age. */
    private static final long THOUSAND_YEARS_MILLIS = 31_556_952_000_000L;

    private final Node node;

    private NodeInProcess(Node node) {
        this.node = node;
    }

    /**
     * Opens the data directory and starts; the environment is as in {@link Configuration}, with three groups by
     * default. Throws what {@link Main} would report, see {@link #exitCode}.
     */
    public static NodeInProcess start(Map<String, String> environment) {
        return start(environment, NodeExtension.NONE);
    }

    static NodeInProcess start(Map<String, String> environment, NodeExtension extension) {
        Map<String, String> all = new HashMap<>(environment);
        all.putIfAbsent("TEPUI_GROUPS", "3");
        Node node = NodeOpener.open(keepingStreams(Configuration.from(all)), extension);
        node.start();
        return new NodeInProcess(node);
    }

    /** Copies the configuration by reflection, changing only the stream retention. */
    private static Configuration keepingStreams(Configuration reported) {
        RecordComponent[] components = Configuration.class.getRecordComponents();
        try {
            Class<?>[] types = new Class<?>[components.length];
            Object[] values = new Object[components.length];
            for (int i = 0; i < components.length; i++) {
                types[i] = components[i].getType();
                values[i] = components[i].getName().equals("streamRetentionMillis")
                        ? (Object) THOUSAND_YEARS_MILLIS
                        : components[i].getAccessor().invoke(reported);
            }
            return Configuration.class.getDeclaredConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns when the API is served. */
    public NodeInProcess awaitServing() {
        try {
            node.serving().toCompletableFuture().get(60, TimeUnit.SECONDS);
            return this;
        } catch (InterruptedException | ExecutionException | TimeoutException failure) {
            node.close();
            throw new AssertionError("the node does not serve", failure);
        }
    }

    /** Starts to transfer the leadership of each data group that this node leads. A transfer may fail. */
    public void transferLeaderships() {
        node.replicas().stream()
                .filter(replica -> replica.group() != Replica.CATALOGUE && replica.isLeader())
                .forEach(replica -> replica.transferLeadership(null));
    }

    /** Returns the exit code for a startup failure. */
    public static int exitCode(Throwable rejection) {
        return ExitCode.of(rejection);
    }

    /** Stops as on SIGTERM. */
    @Override
    public void close() {
        node.close();
    }
}
