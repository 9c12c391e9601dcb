package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.AntiEntropyQuery;
import dev.tepui.storage.model.region.ItemVersionSummary;
import dev.tepui.storage.model.region.SliceDigests;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Responds to anti-entropy queries from other regions; the server side of {@code RegionLink.compare}. Non-blocking.
 *
 * @param executor computes the digests, for about 50,000 items per response
 */
public record AntiEntropyResponder(Groups groups, Supplier<Catalogue> catalogue, Executor executor) {
    private static final int PAGES = 10;

    /**
     * Responds to a query from a peer region.
     *
     * @throws IllegalArgumentException if the table does not exist or is not shared with that region; the message is
     *     shown to users there
     */
    public CompletionStage<AntiEntropyQuery.Response> respond(String region, AntiEntropyQuery question) {
        Table table = catalogue.get().get(question.table());
        if (table == null || !table.id().equals(question.tableId())) {
            throw new IllegalArgumentException("table " + question.table() + " does not exist");
        }
        if (table.consumers().replicas().find(region) == null) {
            throw new IllegalArgumentException(
                    "table " + question.table() + " does not list " + region + " as a replica");
        }
        TableVersionScanner places = new TableVersionScanner(groups, table);
        return switch (question) {
            case AntiEntropyQuery.Sum sum -> sum(places, sum, sum.after(), new SliceDigests(), PAGES);
            case AntiEntropyQuery.Find find -> places.missing(find).thenApply(AntiEntropyQuery.Response.class::cast);
        };
    }

    private CompletionStage<AntiEntropyQuery.Response> sum(
            TableVersionScanner places, AntiEntropyQuery.Sum question, Bytes begin, SliceDigests sums, int pages) {
        return places.from(begin)
                .thenApplyAsync(
                        page -> {
                            page.places().stream()
                                    .map(TableVersionScanner::summaryOf)
                                    .filter(ItemVersionSummary::exists)
                                    .filter(item -> item.stamp().millis() < question.beforeMillis())
                                    .forEach(item -> sums.add(item.key(), item.stamp(), item.digest()));
                            return page.next();
                        },
                        executor)
                .thenCompose(next -> next == null || pages == 1
                        ? CompletableFuture.completedFuture(new AntiEntropyQuery.Sums(sums, next))
                        : sum(places, question, next, sums, pages - 1));
    }
}
