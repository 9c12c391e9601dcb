package dev.tepui.storage.simulation.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.consensus.StateMachine.Entry;
import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.IndexedTable;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.group.store.StoreException;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Simulated nodes, each with one store and one replica of every group. The invariants are checked after every step. */
final class Cluster {
    private static final int NODES = 3;

    private final List<GroupLog> logs;
    private final RandomGenerator random;
    private final Path directory;
    private final List<Node> nodes = new ArrayList<>();
    /** The first state seen at each group and index. */
    private final Map<String, String> states = new HashMap<>();

    private int exports;
    private int comparisons;
    private int imports;
    private int changesSeen;
    private int rejections;

    /** Opens a node's disk. */
    interface DiskFactory {
        Disk open(Path directory);
    }

    /** {@code logs} by group. */
    Cluster(List<GroupLog> logs, RandomGenerator random, Path directory, DiskFactory disks) {
        this.logs = logs;
        this.random = random;
        this.directory = directory;
        for (int i = 0; i < NODES; i++) {
            nodes.add(new Node(logs, disks.open(directory.resolve("node" + i))));
        }
    }

    void step() {
        Node node = nodes.get(random.nextInt(NODES));
        int group = random.nextInt(logs.size());
        if (random.nextInt(12) == 0) {
            node.store().failAfter(random.nextInt(4), random.nextBoolean());
        }
        try {
            switch (random.nextInt(12)) {
                case 0 -> node.store().flush();
                case 1 -> node.die();
                case 2, 3 -> copy(nodes.get(random.nextInt(NODES)), node, group);
                default -> apply(node, group, 1 + random.nextInt(random.nextBoolean() ? 3 : 25));
            }
        } catch (StoreException death) {
            node.die();
        }
        check(node);
    }

    /** Brings every replica to the end of its log and compares all states and items. */
    void finish() {
        nodes.forEach(node -> node.store().failAfter(Integer.MAX_VALUE, true));
        while (!nodes.stream().allMatch(this::isAtTheEnd)) {
            for (Node node : nodes) {
                for (int group = 0; group < logs.size(); group++) {
                    apply(node, group, 50);
                    check(node);
                }
            }
        }
        for (Node node : nodes) {
            for (int group = 0; group < logs.size(); group++) {
                checkItems(node, group);
                checkTransactions(node, group);
                checkChanges(node, group);
                checkExpiries(node, group);
            }
            checkSums(node);
        }
        nodes.forEach(node -> node.close());
    }

    private boolean isAtTheEnd(Node node) {
        return IntStream.range(0, logs.size())
                .allMatch(group -> node.has(group)
                        && node.group(group).applied().index()
                                >= logs.get(group).lastIndex());
    }

    /** Returns the number of replicas of new groups that have been bootstrapped. */
    int bootstraps() {
        return nodes.stream().mapToInt(Node::bootstraps).sum();
    }

    /** Returns the number of snapshots that were rejected as too early or too late. */
    int rejections() {
        return rejections;
    }

    int comparisons() {
        return comparisons;
    }

    int imports() {
        return imports;
    }

    int deaths() {
        return nodes.stream().mapToInt(Node::deaths).sum();
    }

    private void apply(Node node, int group, int count) {
        if (node.group(group) == null) {
            node.found(group);
        }
        if (!node.has(group)) {
            if (node.group(group) != null) {
                assertThat(node.group(group).applied().index())
                        .as("a broken import counts as nothing")
                        .isZero();
            }
            copyFromAny(node, group);
            return;
        }
        GroupStateMachine machine = node.group(group);
        long applied = machine.applied().index();
        List<Entry> batch = logs.get(group).after(applied, random.nextInt(3), count);
        List<byte[]> replies = new ArrayList<>();
        machine.applyAll(batch, (reply, offset) -> replies.add(reply));
        assertThat(replies).hasSameSizeAs(batch);
        for (int i = 0; i < batch.size(); i++) {
            Entry entry = batch.get(i);
            if (entry.index() <= applied) {
                assertThat(replies.get(i)).as("a replay has no reply").isEmpty();
            } else {
                assertThat(CommandCodec.decodeReply(replies.get(i)))
                        .as("reply to entry %d of group %d", entry.index(), group)
                        .isEqualTo(logs.get(group).reply(entry.index()));
            }
        }
    }

    /** May find no source, because related groups may first have to advance on some node. */
    private void copyFromAny(Node target, int group) {
        for (Node source : nodes) {
            if (!target.has(group)) {
                copy(source, target, group);
            }
        }
    }

    /** Keep one complete replica of each group; otherwise a real cluster would replay its log from the start. */
    private void copy(Node source, Node target, int group) {
        boolean otherIsComplete = nodes.stream().anyMatch(node -> node != target && node.has(group));
        if (source == target || !source.has(group) || !otherIsComplete || target.bootstrap(group) != null) {
            return;
        }
        Path snapshot = directory.resolve("snapshot" + exports++);
        try {
            Files.createDirectories(snapshot);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        StateMachine.Position exported = WholeExport.write(source.group(group), snapshot);
        GroupStateMachine machine = target.group(group) == null ? target.open(group) : target.group(group);
        try {
            assertThat(machine.importFrom(snapshot)).isEqualTo(exported);
        } catch (IllegalStateException meetsAnother) {
            assertThat(logs.get(group).isSplit()).isTrue();
            rejections++;
            return;
        }
        assertThat(machine.applied()).isEqualTo(exported);
        target.put(group, machine);
        imports++;
    }

    private void check(Node node) {
        List<String> now = states(node);
        for (int group = 0; group < logs.size(); group++) {
            GroupStateMachine machine = node.group(group);
            // An empty replica has the same state whether it is at the start of its log or has no state at all.
            if (node.has(group) && machine.applied().index() > 0) {
                String state = now.get(group);
                String first = states.putIfAbsent(group + "@" + machine.applied(), state);
                if (first == null) {
                    Map<ItemKey, Bytes> items = items(node, group);
                    if (!logs.get(group).isSplit()) {
                        checkStatistics(node, group, items);
                    }
                    checkIndexes(node, group, items);
                    checkExpiries(node, group, items);
                } else {
                    comparisons++;
                    assertThat(state)
                            .as("group %d at %s", group, machine.applied())
                            .isEqualTo(first);
                }
            }
        }
    }

    /** Everything that the store holds of each group, as text. */
    private List<String> states(Node node) {
        List<Shard> shards = IntStream.range(0, logs.size())
                .mapToObj(group -> node.has(group) ? shard(node, group) : new Shard(group, 0, -1))
                .toList();
        List<StringBuilder> states =
                shards.stream().map(shard -> new StringBuilder()).toList();
        for (Family family : Family.values()) {
            try (Cursor cursor = node.store().scan(family, new byte[0], new byte[] {-1, -1, -1, -1, -1}, true)) {
                while (cursor.next()) {
                    byte[] key = cursor.key();
                    String entry = family + " " + HexFormat.of().formatHex(key) + "="
                            + java.util.Arrays.hashCode(cursor.value()) + "\n";
                    shards.stream()
                            .filter(shard -> belongs(family, key, shard))
                            .forEach(shard -> states.get(shard.group()).append(entry));
                }
            }
        }
        return states.stream().map(StringBuilder::toString).toList();
    }

    private Shard shard(Node node, int group) {
        return logs.get(group).shardAt(node.group(group).applied().index());
    }

    private static boolean belongs(Family family, byte[] key, Shard shard) {
        int number = switch (family) {
            case ITEMS -> (key[4] & 0xFF) << 8 | key[5] & 0xFF;
            case META -> key[4];
            default -> key[3];
        };
        return family == Family.ITEMS
                ? number >= shard.firstHash() && number <= shard.lastHash()
                : number == shard.group();
    }

    /** For groups related by splits, only the sums are exact, and only for tables that all of them have. */
    private void checkSums(Node node) {
        for (int table = 1; table <= RandomWrites.NUMBER_MAX; table++) {
            long counted = 0;
            long reported = 0;
            boolean isDropped = false;
            for (int group = 0; group < logs.size(); group++) {
                int number = table;
                counted += items(node, group).keySet().stream()
                        .filter(key -> key.table() == number)
                        .count();
                if (node.group(group).respond(new Read.GetStatistics(table))
                        instanceof ReadReply.StatisticsAre statistics) {
                    reported += statistics.itemCount();
                } else {
                    isDropped = true;
                }
            }
            if (!isDropped) {
                assertThat(reported).as("items of table %d", table).isEqualTo(counted);
            }
        }
    }

    private void checkStatistics(Node node, int group, Map<ItemKey, Bytes> items) {
        Map<Integer, long[]> counted = new HashMap<>();
        items.forEach((key, item) -> {
            long[] sums = counted.computeIfAbsent(key.table(), ignored -> new long[2]);
            sums[0]++;
            sums[1] += ItemCodec.sizeBytes(item.array());
        });
        for (int table = 1; table <= RandomWrites.NUMBER_MAX; table++) {
            long[] sums = counted.getOrDefault(table, new long[2]);
            var reply = node.group(group).respond(new Read.GetStatistics(table));
            if (reply instanceof ReadReply.NoSuchTable) {
                assertThat(sums).as("items of a dropped table").containsOnly(0);
            } else {
                assertThat(reply).isEqualTo(new ReadReply.StatisticsAre(sums[0], sums[1]));
            }
        }
    }

    /** Checks that entries match the items, and that item collection sizes match their items and entries. */
    private void checkIndexes(Node node, int group, Map<ItemKey, Bytes> items) {
        for (IndexedTable table : RandomWrites.INDEXED) {
            NaiveIndexes indexes = new NaiveIndexes(table);
            Map<ItemKey, Bytes> indexed = indexes.itemsAmong(items);
            assertThat(indexes.entriesAmong(items)).isEqualTo(indexes.entries(indexed));
            assertThat(collections(node.store(), group, table)).isEqualTo(indexes.collections(group, indexed));
        }
    }

    private static Map<Bytes, Long> collections(Store store, int group, IndexedTable table) {
        Map<Bytes, Long> sizes = new HashMap<>();
        try (Cursor cursor = store.scan(
                Family.STATISTICS,
                StoreLayout.itemCollectionsFrom(group, table.number(), 0),
                StoreLayout.statistics(group, table.number() + 1),
                true)) {
            while (cursor.next()) {
                BinaryReader value = new BinaryReader(cursor.value());
                assertThat(value.getByte()).as("version").isEqualTo(1);
                sizes.put(new Bytes(cursor.key()), value.getVarint());
            }
        }
        return sizes;
    }

    private void checkItems(Node node, int group) {
        assertThat(items(node, group)).isEqualTo(logs.get(group).model().items());
    }

    private void checkTransactions(Node node, int group) {
        NaiveTransactions expected = logs.get(group).model().transactions();
        for (int i = 0; i < 3; i++) {
            // Claims are at most minutes apart, so the last one counts.
            Command.Claim claim = expected.lastClaim("token " + i);
            Integer owner = claim == null
                    ? null
                    : logs.get(group).model().givenTo(claim.token().hash());
            if (owner != null) {
                assertThat(node.group(group).respond(new Read.TryToken(claim.token(), 0)))
                        .isEqualTo(new ReadReply.Moved(owner));
            } else if (claim != null) {
                assertThat(node.group(group).respond(new Read.TryToken(claim.token(), 0)))
                        .isEqualTo(new ReadReply.TokenIs(new ReadReply.UsedToken(
                                claim.transaction(),
                                claim.coordinator(),
                                claim.token().digest(),
                                claim.token().atMillis())));
            }
        }
        ReadReply.TransactionsAre found =
                (ReadReply.TransactionsAre) node.group(group).respond(new Read.GetTransactions(1_000));
        assertThat(found.prepared().stream().map(ReadReply.PreparedPart::transaction))
                .containsExactlyInAnyOrderElementsOf(expected.prepared());
        assertThat(found.committed()).containsExactlyInAnyOrderElementsOf(expected.committed());
        ReadReply.TimeIs time = (ReadReply.TimeIs) node.group(group).respond(new Read.GetTime(1_000));
        assertThat(time.millis()).isEqualTo(logs.get(group).model().time());
        assertThat(time.prepared()).containsExactlyInAnyOrderElementsOf(expected.prepared());
    }

    /** Checks that the changes match the model when read with all page sizes. */
    private void checkChanges(Node node, int group) {
        for (int table = 1; table <= 3; table++) {
            List<Change> expected = logs.get(group).model().changes(table);
            List<Change> changes = new ArrayList<>();
            Position after = Position.START;
            for (boolean more = true; more; ) {
                ReadReply reply = node.group(group)
                        .respond(new Read.GetChanges(table, after, 1 + random.nextInt(9), 1 + random.nextInt(5_000)));
                if (!(reply instanceof ReadReply.ChangesAre page)) {
                    assertThat(reply).isEqualTo(new ReadReply.NoSuchTable());
                    changes = null;
                    break;
                }
                changes.addAll(page.changes());
                more = !page.changes().isEmpty();
                after = page.upTo();
            }
            assertThat(changes)
                    .as("changes of table %d in group %d", table, group)
                    .isEqualTo(expected);
            changesSeen += expected == null ? 0 : expected.size();
            if (expected != null) {
                ReadReply reply = node.group(group).respond(new Read.GetArchives(table));
                assertThat(((ReadReply.ArchivesAre) reply).archives())
                        .containsExactlyInAnyOrderElementsOf(
                                logs.get(group).model().archives(table));
            }
        }
    }

    /** Checks that the expiry index has no entry with a wrong expiry time. */
    private void checkExpiries(Node node, int group, Map<ItemKey, Bytes> items) {
        for (int table : RandomWrites.EXPIRING) {
            Map<ItemKey, Bytes> ofTable = new HashMap<>(items);
            ofTable.keySet().removeIf(key -> key.table() != table);
            if (node.group(group).respond(new Read.GetExpired(table, 0, 0, 0)) instanceof ReadReply.ExpiredAre known) {
                assertThat(NaiveExpiries.implied(known.state().attribute(), ofTable))
                        .containsAllEntriesOf(expiries(node.store(), group, table));
            } else {
                assertThat(expiries(node.store(), group, table)).isEmpty();
            }
        }
    }

    private void checkExpiries(Node node, int group) {
        Model model = logs.get(group).model();
        for (int table : RandomWrites.EXPIRING) {
            Map<ItemKey, Long> expected = model.expiryState(table) == null ? Map.of() : model.expiries(table);
            assertThat(expiries(node.store(), group, table)).isEqualTo(expected);
            ReadReply reply = node.group(group).respond(new Read.GetExpired(table, 0, 2, 1_000));
            if (model.expiryState(table) == null) {
                assertThat(reply).isEqualTo(new ReadReply.NoSuchTable());
                continue;
            }
            ReadReply.ExpiredAre expired = (ReadReply.ExpiredAre) reply;
            assertThat(expired.state()).isEqualTo(model.expiryState(table));
            expected.values().removeIf(second -> second > 2);
            assertThat(expired.positions().stream().map(position -> ItemKey.at(table, position)))
                    .containsExactlyInAnyOrderElementsOf(expected.keySet());
            assertThat(expired.oldestSeconds())
                    .isEqualTo(expected.values().stream().min(Long::compare).orElse(0L));
        }
    }

    private static Map<ItemKey, Long> expiries(Store store, int group, int table) {
        Map<ItemKey, Long> expiries = new HashMap<>();
        try (Cursor cursor = store.scan(
                Family.EXPIRY,
                StoreLayout.expiriesFrom(group, table, 0),
                StoreLayout.expiriesEnd(group, table),
                true)) {
            while (cursor.next()) {
                byte[] key = cursor.key();
                Bytes position = new Bytes(java.util.Arrays.copyOfRange(key, StoreLayout.EXPIRY_BYTES, key.length));
                assertThat(cursor.value()).isEmpty();
                assertThat(expiries.put(ItemKey.at(table, position), StoreLayout.expirySecond(key)))
                        .as("an item expires once")
                        .isNull();
            }
        }
        return expiries;
    }

    /** Returns the number of changes that the final checks have seen. */
    int changesSeen() {
        return changesSeen;
    }

    private Map<ItemKey, Bytes> items(Node node, int group) {
        Shard shard = shard(node, group);
        Map<ItemKey, Bytes> items = new HashMap<>();
        for (int table = 1; table <= RandomWrites.NUMBER_MAX; table++) {
            try (Cursor cursor = node.store()
                    .scan(
                            Family.ITEMS,
                            StoreLayout.itemsFrom(table, shard.firstHash()),
                            StoreLayout.itemsFrom(table, shard.lastHash() + 1),
                            true)) {
                while (cursor.next()) {
                    byte[] key = cursor.key();
                    int hash = (key[4] & 0xFF) << 8 | key[5] & 0xFF;
                    Bytes rest = new Bytes(java.util.Arrays.copyOfRange(key, 6, key.length));
                    items.put(new ItemKey(table, hash, rest), new Bytes(cursor.value()));
                }
            }
        }
        return items;
    }
}
