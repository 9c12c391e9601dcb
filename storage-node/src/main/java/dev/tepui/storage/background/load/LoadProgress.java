package dev.tepui.storage.background.load;

import dev.tepui.admin.TableState;
import dev.tepui.storage.background.delivery.BackfillProgress;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.load.LoadedRanges;
import dev.tepui.storage.model.pool.PoolFeature;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * How far a restore, an import or a backfill is, as the groups record it. It may be slightly stale. The methods that
 * read it do not block.
 *
 * @param share the finished part of the work, 0 to 1
 * @param beganAtMillis 0 if it is unknown
 */
public record LoadProgress(double share, long beganAtMillis) {

    private static final LoadProgress NOTHING = new LoadProgress(0, 0);
    private static final LoadProgress ALL = new LoadProgress(1, 0);

    /** A higher value would suggest completion. */
    private static final int PERCENT_MAX = 99;

    /** An estimate from less would be arbitrary. */
    private static final double ESTIMATED_SHARE_MIN = 0.02;

    /** Combines what all groups have loaded into a table or index. The result may be slightly stale. */
    public static CompletionStage<LoadedRanges> ranges(Groups groups, int number) {
        CompletionStage<LoadedRanges> all = CompletableFuture.completedFuture(LoadedRanges.NONE);
        for (int group = 0; group < groups.count(); group++) {
            all = all.thenCombine(
                    groups.read(group, new Read.GetLoaded(number), false),
                    (before, reply) -> before.plus(((ReadReply.LoadedAre) reply).loaded()));
        }
        return all;
    }

    /** The stage never fails. */
    public static CompletionStage<LoadProgress> ofIndex(Groups groups, Table table, TableIndex index) {
        return switch (index.status()) {
            case CREATING -> CompletableFuture.completedFuture(NOTHING);
            case LOADING -> ofRuns(groups, index.number());
            case BACKFILLING ->
                BackfillProgress.of(groups, table.number(), ConsumerPropagationStep.captureOf(index))
                        .thenApply(
                                backfill -> new LoadProgress(backfill.hashes() / Math.max(1, backfill.allHashes()), 0));
            case ACTIVE, DELETING, DROPPING -> CompletableFuture.completedFuture(ALL);
        };
    }

    /** The job that loads a table, and then its indexes, each of which counts as much as the table. Never fails. */
    public static CompletionStage<LoadProgress> ofTable(Groups groups, Catalogue catalogue, Table table, Job job) {
        CompletionStage<LoadProgress> runs = !job.isDone() && catalogue.supports(PoolFeature.SORTED_LOADS)
                ? ofRuns(groups, table.number())
                : CompletableFuture.completedFuture(NOTHING);
        CompletionStage<Double> sum = runs.thenApply(
                loaded -> Math.max(loaded.share, (double) job.done().size() / Math.max(1, job.parts())));
        List<TableIndex> indexes = table.consumers().indexes().all();
        for (TableIndex index : indexes) {
            sum = sum.thenCombine(ofIndex(groups, table, index), (before, one) -> before + one.share);
        }
        return sum.thenApply(all -> new LoadProgress(all / (1 + indexes.size()), job.beganAtMillis()));
    }

    private static CompletionStage<LoadProgress> ofRuns(Groups groups, int number) {
        return ranges(groups, number)
                .handle((loaded, unavailable) -> loaded == null
                        ? NOTHING
                        : new LoadProgress(loaded.share(0, StoreLayout.HASH_MAX), loaded.beganAtMillis()));
    }

    public int percent() {
        return (int) Math.min(PERCENT_MAX, 100 * share);
    }

    /**
     * Assumes that the work continues at its mean rate. Returns null if too little is known.
     *
     * @param items the number of items that have been processed
     */
    public TableState.Estimate estimate(long items, long nowMillis) {
        double seconds = (nowMillis - beganAtMillis) / 1e3;
        return beganAtMillis == 0 || seconds < 1 || share < ESTIMATED_SHARE_MIN
                ? null
                : new TableState.Estimate(Math.round(items / seconds), Math.round(seconds * (1 - share) / share));
    }
}
