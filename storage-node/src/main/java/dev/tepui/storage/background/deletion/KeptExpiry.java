package dev.tepui.storage.background.deletion;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Kept;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.PoolMember;
import dev.tepui.storage.task.PeriodicWorker;
import dev.tepui.storage.task.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Purges the kept tables and backups whose term has ended. Runs on the catalogue's leader. */
public final class KeptExpiry extends PeriodicWorker {
    private static final Logger LOG = LoggerFactory.getLogger(KeptExpiry.class);
    private static final long PERIOD_MILLIS = 1_000;

    private final PoolMember pool;

    public KeptExpiry(PoolMember pool, Scheduler scheduler) {
        super("kept-expiry", PERIOD_MILLIS, scheduler);
        this.pool = pool;
    }

    @Override
    protected CompletionStage<Void> round() {
        long now = pool.leads(Replica.CATALOGUE) ? pool.clock().millisOrZero() : 0;
        CompletionStage<Void> done = CompletableFuture.completedFuture(null);
        Catalogue catalogue = pool.tables().current();
        for (Kept kept : catalogue.kept().values()) {
            if (kept.term().untilMillis() <= now && !awaitsSinks(catalogue, kept)) {
                Command purge = new Command.Purge(kept.id(), Command.PurgeCause.EXPIRED, now);
                done = done.thenCompose(before -> pool.groups().write(Replica.CATALOGUE, purge))
                        .thenAccept(reply -> LOG.info(
                                "the undo period has ended table={} id={} reply={}",
                                kept.tableName(),
                                kept.id(),
                                reply));
            }
        }
        return done;
    }

    /** Only a user may end the wait for a sink, unless the table's tenant has left the pool. */
    private static boolean awaitsSinks(Catalogue catalogue, Kept kept) {
        Table named = catalogue.get(kept.tableName());
        return named != null
                && named.id().equals(kept.id())
                && catalogue
                        .tenants()
                        .find(kept.account())
                        .map(Tenant::isActive)
                        .orElse(true);
    }
}
