package dev.tepui.e2e.bench;

import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.ChildProcess;
import dev.tepui.e2e.project.ProjectFiles;
import java.util.List;
import java.util.regex.Pattern;

/** A pool whose members a benchmark stops, starts and adds, with the checkout and the JVM options that they run. */
record ManagedPool(StandalonePool members, ProjectFiles checkout, List<String> options) implements AutoCloseable {
    private static final Pattern LEADER_CHANGES =
            Pattern.compile("^tepui_raft_leader_changes_total\\S* (\\S+)", Pattern.MULTILINE);

    /** Returns a view of the current processes. */
    Target target() {
        return new Target(Targets.THREE_MEMBERS, members.addresses(), members.processes(), members.startUp(), () -> {});
    }

    /** Stops a member if it runs, and starts it again. Does not wait for it. */
    ChildProcess restart(int member) {
        return members.restart(member, checkout, options);
    }

    void addCell() {
        members.addCell(checkout, options);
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
