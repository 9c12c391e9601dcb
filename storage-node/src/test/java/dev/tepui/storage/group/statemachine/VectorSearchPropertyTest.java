package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.Independent;
import dev.tepui.storage.group.consensus.WholeExport;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.group.vector.NaiveSearch;
import dev.tepui.storage.group.vector.NastyVectors;
import dev.tepui.storage.group.vector.VectorEntries;
import dev.tepui.storage.group.vector.VectorMemory;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.Function;
import dev.tepui.storage.model.expression.Operand;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.property.Seed;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that two replicas that apply the same log always return the same search results as a brute-force reference.
 * One replica keeps its vectors in memory throughout. The other drops and reloads them, occasionally imports the first
 * replica's state, or has no memory for them.
 */
@Independent
@IntegrationTest
class VectorSearchPropertyTest {
    private static final int INDEX = 17;
    private static final int FIRST_HASH = 0x9000;
    private static final GroupLayout LAYOUT = GroupLayout.of(1);
    private static final String[] COLORS = {"red", "green", "blue", "very ".repeat(300) + "long", null};
    private static final int[] DIMENSIONS = {1, 2, 3, 5, 16, 33, 100};

    @TempDir
    private Path directory;

    private int snapshots;

    @Test
    void shouldMatchABruteForceSearch() throws IOException {
        long seed = Seed.of(VectorSearchPropertyTest.class);
        int found = 0;
        for (int run = 0; run < 30; run++) {
            World world = new World(new SplittableRandom(seed + run));
            for (int step = 0; step < 100; step++) {
                found += world.step();
            }
            world.close();
        }
        assertThat(found).isGreaterThan(1_000);
    }

    private final class World {
        private final RandomGenerator random;
        private final int dimensions;
        private final boolean hasHash;
        private final VectorEntries entries;
        private final NastyVectors vectors;
        private final VectorMemory memory = new VectorMemory(4 << 20);
        private final VectorMemory otherMemory;
        private final MemoryStore store = new MemoryStore();
        private final MemoryStore otherStore = new MemoryStore();

        /** The state machines of the first replica's node, by group, followed by those of the other node. */
        private final List<Machines> groups = new ArrayList<>();

        private final List<Machines> others = new ArrayList<>();
        private long changes;

        World(RandomGenerator random) {
            this.random = random;
            dimensions = DIMENSIONS[random.nextInt(DIMENSIONS.length)];
            hasHash = random.nextBoolean();
            DistanceFunction function = DistanceFunction.values()[random.nextInt(3)];
            entries = new VectorEntries(INDEX, dimensions, function, hasHash);
            vectors = new NastyVectors(random, dimensions);
            otherMemory = random.nextInt(3) == 0 ? new VectorMemory(0) : memory;
            open(0);
        }

        private void open(int group) {
            groups.add(new Machines(new GroupStateMachine(Shard.of(LAYOUT, group), store, memory)));
            others.add(new Machines(new GroupStateMachine(Shard.of(LAYOUT, group), otherStore, otherMemory)));
        }

        /** Returns the number of entries found. */
        int step() throws IOException {
            int kind = random.nextInt(100);
            int group = random.nextInt(groups.size());
            if (kind < 50) {
                change();
            } else if (kind < 90) {
                return search(group);
            } else if (kind < 96) {
                others.get(group)
                        .machine
                        .vectors()
                        .reconcile(random.nextBoolean() ? List.of() : List.of(entries.schema));
                groups.get(group).machine.vectors().reconcile(List.of(entries.schema));
            } else if (kind < 99) {
                Path snapshot = Files.createDirectory(directory.resolve("" + snapshots++));
                WholeExport.write(groups.get(group).machine, snapshot);
                others.get(group).machine.importFrom(snapshot);
            } else if (groups.size() == 1) {
                apply(0, new Command.SplitGroup(1, FIRST_HASH, List.of("a")));
                open(1);
            }
            return 0;
        }

        private void apply(int group, Command command) {
            Request request = new Request(new UUID(0, ++changes), 0, changes, null, command);
            assertThat(others.get(group).apply(request))
                    .isEqualTo(groups.get(group).apply(request));
        }

        private void change() {
            List<List<Command.EntryChange>> wanted = List.of(new ArrayList<>(), new ArrayList<>());
            Position position = Position.endOf(changes + 1);
            for (int left = 1 + random.nextInt(10); left > 0; left--) {
                int id = random.nextInt(80);
                VectorEntries.Entry entry = entries.entry(
                        "item" + id,
                        hasHash ? "tenant" + id % 3 : "t",
                        COLORS[random.nextInt(COLORS.length)],
                        random.nextInt(5),
                        vectors.next());
                int hash = entry.key().hash();
                wanted.get(groups.size() > 1 && hash >= FIRST_HASH ? 1 : 0)
                        .add(new Command.EntryChange(
                                position, hash, entry.key().bytes(), random.nextInt(4) == 0 ? null : entry.value()));
            }
            for (int group = 0; group < groups.size(); group++) {
                apply(group, new Command.ChangeIndex(INDEX, 3, position, wanted.get(group)));
            }
        }

        private int search(int group) {
            KeyCodec.Range own = groups.size() == 1
                    ? KeyCodec.hashes(0, 0xFFFF)
                    : group == 0 ? KeyCodec.hashes(0, FIRST_HASH - 1) : KeyCodec.hashes(FIRST_HASH, 0xFFFF);
            KeyCodec.Range range = hasHash ? entries.of("tenant" + random.nextInt(4)) : own;
            Read.SearchVectors search = new Read.SearchVectors(
                    entries.schema,
                    range.from(),
                    range.to(),
                    VectorEntries.bytes(vectors.next()),
                    1 + random.nextInt(random.nextBoolean() ? 5 : 100),
                    condition(2));
            ReadReply expected = NaiveSearch.respond(search, store, own);
            for (Machines replica : List.of(groups.get(group), others.get(group))) {
                ReadReply response = replica.machine.respond(search);
                if (!(response instanceof ReadReply.Moved)) {
                    assertThat(response).as("%s", search).isEqualTo(expected);
                }
            }
            return ((ReadReply.VectorsAre) expected).nearest().size();
        }

        private Condition condition(int depth) {
            Operand size = path("size");
            return switch (random.nextInt(depth > 0 ? 8 : 5)) {
                case 0 -> new Condition.Compare(path("color"), Condition.Comparator.EQUAL, value("red"));
                case 1 -> new Condition.Compare(size, Condition.Comparator.LESS, number(random.nextInt(5)));
                case 2 -> new Condition.Test(Function.ATTRIBUTE_NOT_EXISTS, List.of(path("color")));
                case 3 -> new Condition.Between(size, number(1), number(random.nextInt(5)));
                case 4 ->
                    hasHash
                            ? new Condition.Compare(path("tenant"), Condition.Comparator.EQUAL, value("tenant1"))
                            : new Condition.Compare(size, Condition.Comparator.EQUAL, number(9));
                case 5 -> new Condition.And(condition(depth - 1), condition(depth - 1));
                case 6 -> new Condition.Not(condition(depth - 1));
                default -> depth == 2 ? null : new Condition.Or(condition(depth - 1), condition(depth - 1));
            };
        }

        private Operand path(String attribute) {
            return new Operand.Path(List.of(new Operand.Name(attribute)));
        }

        private Operand value(String text) {
            return new Operand.Value(":v", new AttributeValue.S(text));
        }

        private Operand number(int number) {
            return new Operand.Value(":n", new AttributeValue.N(BigDecimal.valueOf(number)));
        }

        void close() {
            for (List<Machines> replicas : List.of(groups, others)) {
                replicas.forEach(replica -> replica.machine.vectors().close());
            }
            assertThat(memory.usedBytes()).isZero();
        }
    }
}
