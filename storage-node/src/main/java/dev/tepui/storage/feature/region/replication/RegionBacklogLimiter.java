package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the replication backlog of an unreachable region. Runs on the catalogue's leader. If a change has been pending
 * for too long, its group resends all items and deletions when the region returns, instead of replaying all changes.
 */
final class RegionBacklogLimiter extends PeriodicWorker.Polling {
    private static final Logger LOG = LoggerFactory.getLogger(RegionBacklogLimiter.class);
    private static final long PERIOD_MAX_MILLIS = 60_000;
    private static final CompletionStage<Void> NOTHING = CompletableFuture.completedFuture(null);

    private final Groups groups;
    private final Tables tables;
    private final BooleanSupplier leads;
    private final PoolTime poolTime;
    private final long awayMillis;

    /**
     * @param leads whether this node leads the catalogue
     * @param awayMillis the maximum age of a pending change
     */
    RegionBacklogLimiter(
            Groups groups,
            Tables tables,
            BooleanSupplier leads,
            PoolTime poolTime,
            Scheduler scheduler,
            long awayMillis) {
        super("region-backlog-limit", Math.min(PERIOD_MAX_MILLIS, awayMillis / 10), scheduler);
        this.groups = groups;
        this.tables = tables;
        this.leads = leads;
        this.poolTime = poolTime;
        this.awayMillis = awayMillis;
    }

    @Override
    protected void poll() {
        if (leads.getAsBoolean()) {
            IntStream.range(0, groups.count()).forEach(group -> task.fork("group=" + group, () -> check(group)));
        }
    }

    private CompletionStage<Void> check(int group) {
        CompletionStage<Void> done = NOTHING;
        for (Table table : tables.current().tables().values()) {
            for (TableReplica replica : table.consumers().replicas().joined()) {
                done = done.thenCompose(before -> poll(group, table, replica));
            }
        }
        return done;
    }

    private CompletionStage<Void> poll(int group, Table table, TableReplica replica) {
        String capture = ConsumerPropagationStep.captureOf(replica);
        return groups.read(group, new Read.GetCaptures(table.number()), false).thenCompose(reply -> {
            Capture known =
                    reply instanceof ReadReply.CapturesAre are ? are.captures().find(capture) : null;
            return known == null || !known.isDelivered()
                    ? NOTHING
                    : poll(group, table, replica, known.progress().passed());
        });
    }

    private CompletionStage<Void> poll(int group, Table table, TableReplica replica, Position passed) {
        return groups.read(group, new Read.GetChanges(table.number(), passed, 1, 1), false)
                .thenCompose(reply -> reply instanceof ReadReply.ChangesAre page
                                && !page.changes().isEmpty()
                                && isTooOld(page.changes().getFirst())
                        ? resend(group, table, replica, passed)
                        : NOTHING);
    }

    private boolean isTooOld(Change change) {
        return poolTime.millisOrZero() - change.atMillis() > awayMillis;
    }

    private CompletionStage<Void> resend(int group, Table table, TableReplica replica, Position passed) {
        LOG.warn(
                "replication backlog is too old; discarding it and resending all items region={} table={} group={}",
                replica.region(),
                table.name(),
                group);
        return groups.write(
                        group, new Command.Resend(table.number(), ConsumerPropagationStep.captureOf(replica), passed))
                .thenAccept(reply -> LOG.debug("requested a resend group={} reply={}", group, reply));
    }
}
