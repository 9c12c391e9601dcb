package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.ExpiryState;
import dev.tepui.storage.property.Seed;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Checks the expiry index under random writes, sweeps and TTL changes (enable, disable, another attribute), while
 * leaders backfill the index with existing items. Several leaders may be active, and any of them may be late. Once the
 * backfill is complete, the index matches a full scan at every step. Before that, it holds a subset of those entries.
 */
class ExpiryPropertyTest {
    private static final int TABLE = 1;
    private static final int RUNS = 20;
    private static final int STEPS = 600;
    private static final List<String> ATTRIBUTES = List.of("t", "u");

    @Test
    void shouldMatchAFullScan() {
        int complete = 0;
        long deleted = 0;
        for (int i = 0; i < RUNS; i++) {
            Run run = new Run(new SplittableRandom(Seed.of(ExpiryPropertyTest.class) + i));
            for (int step = 0; step < STEPS; step++) {
                run.step();
                complete += run.check() ? 1 : 0;
            }
            deleted += run.deleted;
        }
        assertThat(complete).as("steps with a complete index").isGreaterThan(RUNS * STEPS / 20);
        assertThat(deleted).as("items that expired").isGreaterThan(RUNS * 20);
    }

    private static final class Run {
        private final RandomGenerator random;
        private final MemoryStore store = new MemoryStore();
        private final Machines group = new Machines(new GroupStateMachine(new Shard(0, 0, 0xFFFF), store));
        private final TreeMap<Bytes, Map<String, AttributeValue>> items = new TreeMap<>();
        /** Commands that leaders have proposed but that are not yet in the log. They may be applied in any order. */
        private final Deque<Command> proposed = new ArrayDeque<>();

        private long version;
        private String attribute;
        private long deleted;

        Run(RandomGenerator random) {
            this.random = random;
        }

        private void step() {
            switch (random.nextInt(20)) {
                case 0 -> {
                    if (random.nextInt(3) == 0) {
                        version++;
                        attribute = random.nextInt(4) == 0 ? null : ATTRIBUTES.get(random.nextInt(2));
                        group.apply(new Command.SetTimeToLive(TABLE, version, attribute));
                    }
                }
                case 1, 2, 3 -> proposePage();
                case 4, 5, 6 -> {
                    if (!proposed.isEmpty()) {
                        group.apply(random.nextBoolean() ? proposed.removeFirst() : proposed.removeLast());
                    }
                }
                case 7, 8, 9 -> sweep();
                default -> write();
            }
        }

        private void write() {
            int number = random.nextInt(40);
            ItemKey key = Machines.key(TABLE, number * 1_000, number);
            if (random.nextInt(5) == 0) {
                items.remove(position(key));
                group.apply(Machines.delete(key));
                return;
            }
            Map<String, AttributeValue> item = new LinkedHashMap<>();
            for (String name : List.of("t", "a", "u")) {
                switch (random.nextInt(8)) {
                    case 0 -> item.put(name, new AttributeValue.S("5"));
                    case 1 -> item.put(name, new AttributeValue.N(new BigDecimal("2.5")));
                    case 2 -> item.put(name, new AttributeValue.N(new BigDecimal("-3")));
                    case 3, 4, 5 -> item.put(name, new AttributeValue.N(BigDecimal.valueOf(random.nextInt(1, 8))));
                    default -> {
                        // Leave the attribute out.
                    }
                }
            }
            items.put(position(key), item);
            group.apply(Machines.put(key, IndexedTable.encoded(item)));
        }

        /** Reads a page as a leader would. The resulting command reaches the log some time later. */
        private void proposePage() {
            ExpiryState state = state();
            if (state.indexing().complete()) {
                return;
            }
            Bytes after = state.indexing().through();
            List<Bytes> page = new ArrayList<>(
                    after == null ? items.keySet() : items.tailMap(after, false).keySet());
            int size = random.nextInt(1, 12);
            Bytes through = page.size() <= size ? null : page.get(size - 1);
            page.subList(Math.min(size, page.size()), page.size()).clear();
            page.removeIf(position -> second(state.attribute(), items.get(position)) == null);
            proposed.add(new Command.IndexExpiries(TABLE, state.version(), page, through, null));
        }

        private void sweep() {
            long now = random.nextLong(1, 8);
            ReadReply.ExpiredAre due = (ReadReply.ExpiredAre)
                    group.machine.respond(new Read.GetExpired(TABLE, 0, now, 1 + random.nextInt(9)));
            Set<Bytes> positions = new HashSet<>(due.positions());
            for (Bytes position : items.keySet()) {
                if (random.nextInt(10) == 0) {
                    positions.add(position);
                }
            }
            if (random.nextBoolean()) {
                write();
            }
            int expected = 0;
            for (Bytes position : positions) {
                Long second = second(attribute, items.get(position));
                if (second != null && second <= now) {
                    items.remove(position);
                    expected++;
                }
            }
            assertThat(group.apply(new Command.DeleteExpired(TABLE, now, List.copyOf(positions), null)))
                    .isEqualTo(new Reply.Swept(expected));
            deleted += expected;
        }

        /** Verifies the index, and returns whether TTL is enabled and the backfill is complete. */
        private boolean check() {
            Map<Bytes, Long> implied = new HashMap<>();
            items.forEach((position, item) -> {
                Long second = second(attribute, item);
                if (second != null) {
                    implied.put(position, second);
                }
            });
            ExpiryState state = state();
            assertThat(state.attribute()).isEqualTo(attribute);
            assertThat(state.deletedItems()).isEqualTo(deleted);
            assertThat(implied).containsAllEntriesOf(index());
            if (state.indexing().complete()) {
                assertThat(index()).isEqualTo(implied);
            }
            assertThat(((ReadReply.StatisticsAre) group.machine.respond(new Read.GetStatistics(TABLE))).itemCount())
                    .isEqualTo(items.size());
            return attribute != null && state.indexing().complete();
        }

        private Map<Bytes, Long> index() {
            Map<Bytes, Long> index = new HashMap<>();
            try (Cursor cursor = store.scan(
                    Family.EXPIRY, StoreLayout.expiriesFrom(0, TABLE, 0), StoreLayout.expiriesEnd(0, TABLE), true)) {
                while (cursor.next()) {
                    byte[] key = cursor.key();
                    Bytes position = new Bytes(Arrays.copyOfRange(key, StoreLayout.EXPIRY_BYTES, key.length));
                    assertThat(index.put(position, StoreLayout.expirySecond(key)))
                            .isNull();
                }
            }
            return index;
        }

        private ExpiryState state() {
            return ((ReadReply.ExpiredAre) group.machine.respond(new Read.GetExpired(TABLE, 0, 0, 0))).state();
        }

        private static Long second(String attributeOrNull, Map<String, AttributeValue> itemOrNull) {
            return attributeOrNull != null
                            && itemOrNull != null
                            && itemOrNull.get(attributeOrNull) instanceof AttributeValue.N(var number)
                            && number.signum() > 0
                    ? Long.valueOf((long) Math.ceil(number.doubleValue()))
                    : null;
        }

        private static Bytes position(ItemKey key) {
            return new KeyCodec.Key(key.hash(), key.key()).position();
        }
    }
}
