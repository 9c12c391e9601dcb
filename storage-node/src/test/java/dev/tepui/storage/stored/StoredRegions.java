package dev.tepui.storage.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.command.CatalogueCommand;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.TombstoneWatermark;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Writes the group and catalogue state of a global table, as if there had been another region. */
final class StoredRegions {
    private static final long MILLIS = 1_764_000_000_000L;
    private static final TableReplica THERE =
            new TableReplica("eu-west-1", "id-there", true, TableReplica.Status.ACTIVE, null);

    private StoredRegions() {}

    /** Joins a table with another region's, writes to it, and applies the other region's writes. */
    static void write(BareReplicas replicas, String name) {
        Table table = join(replicas, replicas.table(name));
        String stream = ConsumerPropagationStep.captureOf(table.streams().all().getFirst());
        List<Capture.Spec> wishes = List.of(
                new Capture.Spec(stream, new Images(true, true), Capture.Use.READ),
                new Capture.Spec(ConsumerPropagationStep.captureOf(THERE), Images.NONE, Capture.Use.DELIVER_ALL));
        long version = table.consumers().version();
        for (int group = 0; group < replicas.layout().count(); group++) {
            Command capture = new Command.CaptureTable(
                    table.number(),
                    version,
                    wishes,
                    table.consumers().replicas().versioning());
            assertThat(replicas.apply(group, capture)).isEqualTo(new Reply.Done());
        }
        CatalogueCommand settle = new Command.SettleConsumers(table.number(), version);
        replicas.apply(Replica.CATALOGUE, Command.ofAll(replicas.layout(), settle));
        for (String id : List.of("from-here", "deleted-here")) {
            replicas.apply(replicas.groupOf(name, id), replicas.put(name, id));
        }
        ItemWrite deleted = replicas.put(name, "deleted-here").write();
        replicas.apply(replicas.groupOf(name, "deleted-here"), new Command.DeleteItem(deleted));
        Command.PutItem arriving = (Command.PutItem) replicas.put(name, "from-there");
        RegionalItem item = new RegionalItem(
                arriving.write().key().key(), arriving.item(), new VersionTimestamp(MILLIS, 1, "eu-west-1"));
        Command arrival = new Command.ReplicateItems(
                table.number(),
                List.of(new Command.ArrivedItem(arriving.write().key().hash(), item)),
                null);
        assertThat(replicas.apply(replicas.groupOf(name, "from-there"), arrival))
                .isEqualTo(new Reply.Replicated(List.of(), 1, 0));
    }

    private static Table join(BareReplicas replicas, Table table) {
        Table stamped = table(replicas, new Command.BeginStamps(table.number(), "us-east-1"));
        TableReplicas present = stamped.consumers().replicas();
        TableReplicas joined = new TableReplicas(
                present.versioning(),
                false,
                false,
                true,
                true,
                false,
                present.settings(),
                List.of(THERE),
                new TombstoneWatermark(new TreeMap<>(Map.of("id-there", MILLIS)), MILLIS, MILLIS, new TreeSet<>()));
        return table(replicas, new Command.ReplaceReplicas(table.number(), present, joined));
    }

    private static Table table(BareReplicas replicas, Command command) {
        return ((Reply.TableIs) replicas.apply(Replica.CATALOGUE, command)).table();
    }
}
