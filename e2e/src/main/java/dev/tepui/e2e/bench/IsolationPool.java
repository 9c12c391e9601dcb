package dev.tepui.e2e.bench;

import dev.tepui.e2e.pool.StandalonePool;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;

/**
 * The pool of the {@link Isolation} benchmark.
 *
 * @param start starts a member that has been killed, and does not wait for it
 */
record IsolationPool(StandalonePool members, IntConsumer start) implements AutoCloseable {
    private static final Pattern LEADER_CHANGES =
            Pattern.compile("^tepui_raft_leader_changes_total\\S* (\\S+)", Pattern.MULTILINE);

    /** Returns a view of the current processes. */
    Target target() {
        return new Target(Targets.THREE_MEMBERS, members.addresses(), members.processes(), members.startUp(), () -> {});
    }

    /** Returns the number of leader changes that the first member has seen. */
    long leaderChanges() {
        return LEADER_CHANGES
                .matcher(members.admin(0, "GET", "/metrics", "").body())
                .results()
                .mapToLong(sample -> Math.round(Double.parseDouble(sample.group(1))))
                .sum();
    }

    @Override
    public void close() {
        members.close();
    }
}
