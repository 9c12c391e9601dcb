package dev.tepui.storage.background.maintenance;

import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.CatalogueView;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Expiry;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.ExpiryState;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.admission.Costs;
import dev.tepui.storage.pool.request.admission.Work;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.task.PeriodicWorker;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Backfills the expiry index with items that predate their table's time to live (TTL), in the groups that this node
 * leads, one page per round. The progress is stored in the group, so a new leader resumes after a failover. After a
 * split, both groups backfill again.
 *
 * <p>A page only names the items to check; their values are read when the command is applied. Writes are therefore
 * never blocked. A write between the page and the command is indexed correctly, because the group maintains its index
 * itself as soon as it knows the TTL setting.
 */
public final class ExpiryIndexer extends PeriodicWorker {
    private static final long PERIOD_MILLIS = 100;

    /** An item costs as much as this many bytes. */
    private static final int ITEM_BYTES = 256;

    private static final Bytes START = new Bytes(new byte[0]);

    private final Groups groups;
    private final BackgroundBudget budget;
    private final Supplier<Catalogue> catalogue;
    private final Supplier<List<Table>> expiring;
    private final IntPredicate leads;
    private final AtomicBoolean hasMorePages = new AtomicBoolean();

    /** The backfills that are known to be complete and need no further check. */
    private final Set<Backfill> complete = ConcurrentHashMap.newKeySet();

    /**
     * Identifies the backfill of one table in one group.
     *
     * @param version the version of the table's TTL setting
     * @param splits the number of splits in which the group had taken part by then
     */
    private record Backfill(int table, long version, int group, long splits) {}

    /**
     * Creates the worker; {@link #start} starts it.
     *
     * @param leads whether this node leads a group
     */
    public ExpiryIndexer(Groups groups, Supplier<Catalogue> catalogue, IntPredicate leads, BackgroundRunner runner) {
        super("ttl-indexing", PERIOD_MILLIS, runner);
        this.groups = groups;
        this.budget = runner.budget();
        this.catalogue = catalogue;
        this.expiring = new CatalogueView<>(catalogue, Catalogue::expiringTables);
        this.leads = leads;
        task.withDelay(() -> hasMorePages.getAndSet(false) ? 0 : PERIOD_MILLIS);
    }

    /** Processes one page of each incomplete table and group. */
    @Override
    protected CompletionStage<Void> round() {
        CompletionStage<Void> all = CompletableFuture.completedFuture(null);
        GroupLayout layout = groups.layout();
        List<Table> tables = expiring.get().stream()
                .filter(table ->
                        !table.timeToLive().isSettled() || !layout.splits().isEmpty())
                .toList();
        for (int group = 0; group < layout.count() && !tables.isEmpty(); group++) {
            if (leads.test(group)) {
                long splits = splitsOf(layout, group);
                for (Table table : tables) {
                    Backfill noted =
                            new Backfill(table.number(), table.timeToLive().version(), group, splits);
                    boolean mayLack = !table.timeToLive().isSettled() || splits > 0;
                    if (mayLack && !complete.contains(noted)) {
                        all = all.thenCompose(before -> page(table, noted));
                    }
                }
            }
        }
        return all;
    }

    private static long splitsOf(GroupLayout layout, int group) {
        return layout.splits().stream()
                .filter(split -> split.parent() == group || split.child() == group)
                .count();
    }

    private CompletionStage<Void> page(Table table, Backfill noted) {
        // A strong read, because a new leader's state may predate the split, when the backfill was complete.
        return groups.read(noted.group(), new Read.GetExpired(table.number(), 0, 0, 0), true)
                .thenCompose(reply -> {
                    if (reply instanceof ReadReply.ExpiredAre known
                            && !known.state().indexing().complete()) {
                        return page(table, noted.group(), known.state());
                    }
                    if (reply instanceof ReadReply.ExpiredAre known
                            && known.state().version() == noted.version()) {
                        complete.removeIf(older -> older.table() == noted.table() && older.group() == noted.group());
                        complete.add(noted);
                    }
                    return CompletableFuture.completedFuture(null);
                });
    }

    private CompletionStage<Void> page(Table table, int group, ExpiryState state) {
        Bytes through = state.indexing().through();
        Read.GetRange range = new Read.GetRange(
                table.number(),
                through == null ? START : KeyCodec.after(through),
                null,
                Read.Direction.FORWARD,
                budget.stepBytes() / ITEM_BYTES,
                budget.stepBytes());
        return groups.read(group, range, false).thenCompose(reply -> {
            if (!(reply instanceof ReadReply.Page page)) {
                return CompletableFuture.completedFuture(null);
            }
            KeyCodec codec = KeyCodec.of(table);
            List<Bytes> positions = page.items().stream()
                    .filter(item -> Expiry.seconds(ItemCodec.number(item.array(), state.attribute())) != Expiry.NEVER)
                    .map(codec::positionOf)
                    .toList();
            Command index =
                    new Command.IndexExpiries(table.number(), state.version(), positions, page.lastKey(), through);
            long cost = Costs.ofWrite(page.items().size(), page.scannedBytes());
            return groups.write(group, index).thenCompose(indexed -> {
                if (page.lastKey() != null) {
                    hasMorePages.set(true);
                }
                return budget.spend(Work.EXPIRY, cost);
            });
        });
    }
}
