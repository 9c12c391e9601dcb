package dev.tepui.storage.feature.region.replication;

import dev.tepui.storage.feature.region.replication.AntiEntropyRun.Waiter;
import dev.tepui.storage.group.statemachine.IndexedTable;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.AntiEntropyQuery;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.TombstoneWatermark;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.region.VersioningSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableReplica;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.simulation.MachineGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** A test region with one table in real groups, for anti-entropy against another region. */
final class AntiEntropyRegion implements RegionLink, Waiter {
    static final String TABLE = "orders";
    private static final Capture.Spec WISH = new Capture.Spec("region", Images.NONE, Capture.Use.DELIVER);

    final MachineGroups groups;

    /** The queries sent to the other region. */
    final List<AntiEntropyQuery> asked = new ArrayList<>();

    long clock;
    boolean isCut;

    private final String region;
    private Table table;
    private AntiEntropyRegion other;
    private Runnable settling = () -> {};

    AntiEntropyRegion(String region, int number, long clock) {
        this.region = region;
        this.clock = clock;
        groups = new MachineGroups(3, entry -> this.clock);
        table = new Table(
                number,
                region + "-id",
                JoinSimulation.definition(KeyType.S, List.of()),
                Table.Status.ACTIVE,
                null,
                clock);
        groups.applyToAll(
                new Command.CaptureTable(number, 1, List.of(WISH), new VersioningSettings(number + 1, region)));
    }

    String id() {
        return table.id();
    }

    void join(AntiEntropyRegion with) {
        other = with;
        TableReplica replica = new TableReplica(with.region, with.id(), true, TableReplica.Status.ACTIVE, null);
        TableReplicas before = table.consumers().replicas();
        table = table.with(new TableReplicas(
                new VersioningSettings(table.number() + 1, region),
                false,
                false,
                true,
                true,
                true,
                before.settings(),
                List.of(replica),
                before.watermark()));
    }

    void verify(TombstoneWatermark proof) {
        table = table.with(table.consumers().replicas().with(proof));
    }

    void whenSettling(Runnable happens) {
        settling = happens;
    }

    private KeyCodec.Key key(String id) {
        return KeyCodec.of(table).encode(Map.of("id", new AttributeValue.S(id)));
    }

    /** Writes a version as if it were replicated from elsewhere, so that it is not replicated further. */
    void put(String id, VersionTimestamp stamp) {
        take(id, IndexedTable.encoded(Map.of("id", new AttributeValue.S(id))), stamp);
    }

    void put(String id, String value, VersionTimestamp stamp) {
        take(
                id,
                IndexedTable.encoded(
                        new TreeMap<>(Map.of("id", new AttributeValue.S(id), "value", new AttributeValue.S(value)))),
                stamp);
    }

    void delete(String id, VersionTimestamp stamp) {
        take(id, null, stamp);
    }

    private void take(String id, Bytes item, VersionTimestamp stamp) {
        KeyCodec.Key key = key(id);
        Command.ArrivedItem arrived = new Command.ArrivedItem(key.hash(), new RegionalItem(key.bytes(), item, stamp));
        groups.apply(groups.groupOf(key.hash()), new Command.ReplicateItems(table.number(), List.of(arrived), null));
    }

    VersionTimestamp stamp(String id) {
        KeyCodec.Key key = key(id);
        Read read = new Read.GetDigests(table.number(), List.of(key.position()));
        return ((ReadReply.PlacesAre) await(groups.read(groups.groupOf(key.hash()), read, true)))
                .places().stream()
                        .map(ReadReply.StampedPlace::stamp)
                        .findFirst()
                        .orElse(null);
    }

    /** Returns the keys of the changes to be replicated to other regions. */
    List<String> changes(Position after) {
        List<String> keys = new ArrayList<>();
        for (int group = 0; group < groups.count(); group++) {
            Read read = new Read.GetChanges(table.number(), after, 1_000, 1 << 20);
            for (Change change : ((ReadReply.ChangesAre) await(groups.read(group, read, true))).changes()) {
                if (change.concernsOtherRegions()) {
                    Bytes place = new KeyCodec.Key(change.hash(), change.key()).position();
                    keys.add(
                            ((AttributeValue.S) KeyCodec.of(table).decode(place).get("id")).value());
                }
            }
        }
        return keys;
    }

    Map<String, Long> compare(long beforeMillis) {
        return new AntiEntropyRun(groups, this, this, table, beforeMillis)
                .run(table.consumers().replicas().joined());
    }

    CompletionStage<AntiEntropyQuery.Response> respond(String from, AntiEntropyQuery question) {
        Catalogue catalogue = new Catalogue(1, new TreeMap<>(Map.of(TABLE, table)));
        return new AntiEntropyResponder(groups, () -> catalogue, Runnable::run).respond(from, question);
    }

    @Override
    public CompletionStage<AntiEntropyQuery.Response> compare(String with, AntiEntropyQuery question) {
        if (isCut) {
            throw new UnreachableException("the link is cut");
        }
        asked.add(question);
        return other.respond(region, question);
    }

    @Override
    public <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    @Override
    public void rest(long begunMillis) {}

    @Override
    public void settle() {
        settling.run();
    }

    @Override
    public long nowMillis() {
        return clock;
    }

    @Override
    public String here() {
        return region;
    }

    @Override
    public List<String> others() {
        return List.of(other.region);
    }

    @Override
    public CompletionStage<ItemBatch.Outcome> send(String to, ItemBatch batch) {
        throw new UnsupportedOperationException("comparisons send nothing themselves");
    }

    @Override
    public CompletionStage<RegionHandshake> exchangeHandshake(String whom, RegionHandshake handshake) {
        throw new UnsupportedOperationException("anti-entropy performs no handshake");
    }

    @Override
    public CompletionStage<RegionRequest.Outcome> ask(String whom, RegionRequest demand) {
        throw new UnsupportedOperationException("comparisons demand nothing");
    }
}
