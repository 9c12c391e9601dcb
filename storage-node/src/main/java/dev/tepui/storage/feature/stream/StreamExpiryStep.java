package dev.tepui.storage.feature.stream;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableStream;
import dev.tepui.storage.pool.control.catalogue.AllGroups;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.TableStep;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.pool.request.placement.PoolTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Removes a table's disabled streams once all their records are past the retention period:
 *
 * <ol>
 *   <li>Every group discards the records that it retained for them.
 *   <li>Only then does the catalogue remove the streams.
 * </ol>
 *
 * @param retentionMillis how long stream records can be read
 */
public record StreamExpiryStep(Groups groups, PoolTime poolTime, long retentionMillis) implements TableStep {
    @Override
    public boolean isNeeded(Table table) {
        return table.status() != Table.Status.DELETING && !expiredStreams(table).isEmpty();
    }

    @Override
    public boolean takesDeletedTables() {
        return true;
    }

    private List<TableStream> expiredStreams(Table table) {
        long oldest = poolTime.millisOrZero() - retentionMillis;
        return table.streams().all().stream()
                .filter(stream -> stream.status() == TableStream.Status.DISABLED && stream.disabledAtMillis() < oldest)
                .toList();
    }

    @Override
    public CompletionStage<Boolean> take(Table table) {
        List<TableStream> over = expiredStreams(table);
        List<String> captures =
                over.stream().map(ConsumerPropagationStep::captureOf).toList();
        AllGroups all = new AllGroups(groups);
        CompletionStage<Void> trimmed = CompletableFuture.completedFuture(null);
        for (int group = 0; group < all.layout().count(); group++) {
            int of = group;
            trimmed = trimmed.thenCompose(before -> trim(table, of, captures));
        }
        List<String> labels = over.stream().map(TableStream::label).toList();
        return trimmed.thenCompose(done -> all.report(new Command.ForgetStreams(table.number(), labels)));
    }

    private CompletionStage<Void> trim(Table table, int group, List<String> captures) {
        return groups.read(group, new Read.GetCaptures(table.number()), true).thenCompose(reply -> {
            CompletionStage<Void> done = CompletableFuture.completedFuture(null);
            if (reply instanceof ReadReply.CapturesAre known) {
                for (Capture capture : known.captures().all()) {
                    if (!capture.isOpen() && captures.contains(capture.name())) {
                        done = done.thenCompose(
                                before -> groups.write(group, new Command.TrimChanges(table.number(), capture.to()))
                                        .thenAccept(trimmed -> {}));
                    }
                }
            }
            return done;
        });
    }
}
