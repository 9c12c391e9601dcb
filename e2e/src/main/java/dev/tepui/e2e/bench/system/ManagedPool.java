package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.testing.ChildProcess;
import dev.tepui.testing.ProjectFiles;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A pool whose members a benchmark stops, starts and adds, with the checkout and the JVM options that they run. */
public record ManagedPool(StandalonePool members, ProjectFiles checkout, List<String> options)
        implements AutoCloseable {
    /** Returns a view of the current processes. */
    public Target target() {
        return new Target(Targets.THREE_MEMBERS, members.addresses(), members.processes(), members.startUp(), () -> {});
    }

    /** Stops a member if it runs, and starts it again. Does not wait for it. */
    public ChildProcess restart(int member) {
        return members.restart(member, checkout, options);
    }

    public void addCell() {
        members.addCell(checkout, options);
    }

    /** Returns the number of leader changes that the first member has seen. */
    public long leaderChanges() {
        return Math.round(sum("tepui_raft_leader_changes_total", 0));
    }

    /** Returns the sum of a metric's samples on all members. */
    public double sum(String metric) {
        return IntStream.range(0, members.addresses().size())
                .mapToDouble(member -> sum(metric, member))
                .sum();
    }

    private double sum(String metric, int member) {
        return Pattern.compile("^" + metric + "\\S* (\\S+)", Pattern.MULTILINE)
                .matcher(members.admin(member, "GET", "/metrics", "").body())
                .results()
                .mapToDouble(sample -> Double.parseDouble(sample.group(1)))
                .sum();
    }

    @Override
    public void close() {
        members.close();
    }
}
