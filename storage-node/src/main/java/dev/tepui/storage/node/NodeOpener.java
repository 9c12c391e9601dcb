package dev.tepui.storage.node;

import dev.tepui.storage.group.store.DamageException;
import dev.tepui.storage.pool.integrity.damage.FailedStarts;
import dev.tepui.storage.pool.integrity.damage.Incidents;
import dev.tepui.storage.task.Machine;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens a {@link Node}, and tries again for as long as {@link FailedStarts} sees a way around damaged files. */
public final class NodeOpener {
    private static final Logger LOG = LoggerFactory.getLogger(NodeOpener.class);
    private static final long READ_ERROR_PAUSE_MILLIS = 2_000;

    private NodeOpener() {}

    /** Opens the node of a real process. Blocks. */
    public static Node open(Configuration configuration, NodeExtension extension) {
        return open(configuration, extension, () -> new ProcessAdapters(configuration, extension));
    }

    /** The same with other adapters, of which each attempt closes its own. */
    public static Node open(Configuration configuration, NodeExtension extension, Supplier<Adapters> adapters) {
        Adapters next = adapters.get();
        Incidents incidents = incidents(configuration, next.machine());
        FailedStarts starts = new FailedStarts(incidents);
        while (true) {
            try {
                return new Node(configuration, extension, next, incidents);
            } catch (DamageException failure) {
                if (!starts.tryRecover(failure, next.timer().nowMillis())) {
                    throw failure;
                }
                LOG.warn("cannot open the data; retrying reason={}", failure.getMessage());
                next = adapters.get();
                if (failure.damage().isReadError()) {
                    next.timer().after(READ_ERROR_PAUSE_MILLIS).join();
                }
            }
        }
    }

    private static Incidents incidents(Configuration configuration, Machine machine) {
        return new Incidents(
                configuration.dataDirectory(),
                machine::epochMillis,
                configuration.placement(1).isReplicated());
    }
}
