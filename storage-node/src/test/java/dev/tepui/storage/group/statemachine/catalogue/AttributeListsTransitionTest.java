package dev.tepui.storage.group.statemachine.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.group.statemachine.GroupStateMachine;
import dev.tepui.storage.group.statemachine.Machines;
import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.catalogue.AttributeList;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Reply.Rejected.Kind;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.encoding.AttributeListCodec;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.encoding.StoreLayout.Entries;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.property.Seed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class AttributeListsTransitionTest {
    private static final AttributeList TOTAL = new AttributeList(List.of("total"));
    private static final AttributeList STATE = new AttributeList(List.of("state"));
    private static final long PLENTY = 1L << 20;

    private final MemoryStore store = new MemoryStore();
    private final Machines group = new Machines(new GroupStateMachine(Shard.CATALOGUE, store));

    private Reply keep(AttributeList list, long maxBytes) {
        return group.apply(new Command.KeepAttributeList(list, maxBytes));
    }

    private AttributeList kept(AttributeList list) {
        return group.machine.catalogue().attributeLists().get(list.number());
    }

    @Test
    void shouldStoreAListOnce() {
        assertThat(keep(TOTAL, PLENTY)).isEqualTo(new Reply.Done());
        long version = group.machine.catalogue().version();
        assertThat(keep(TOTAL, PLENTY)).isEqualTo(new Reply.Done());

        assertThat(kept(TOTAL)).isEqualTo(TOTAL);
        assertThat(kept(STATE)).isNull();
        assertThat(group.machine.catalogue().attributeLists().bytes()).isEqualTo(TOTAL.bytes());
        assertThat(group.machine.catalogue().version()).isEqualTo(version);
    }

    @Test
    void shouldEnforceTheTotalSizeLimit() {
        keep(TOTAL, PLENTY);
        long both = TOTAL.bytes() + STATE.bytes();

        assertThat(keep(STATE, both - 1))
                .isInstanceOfSatisfying(
                        Reply.Rejected.class,
                        rejected -> assertThat(rejected.kind()).isEqualTo(Kind.LIMIT_EXCEEDED));
        assertThat(kept(STATE)).isNull();
        assertThat(keep(TOTAL, 0)).isEqualTo(new Reply.Done());
        assertThat(keep(STATE, both)).isEqualTo(new Reply.Done());
        assertThat(kept(STATE)).isEqualTo(STATE);
    }

    /** A collision is very unlikely, but it would make clients read values under the wrong names. */
    @Test
    void shouldNeverReuseTheNumberOfAnotherList() {
        WriteBatch batch = new WriteBatch();
        batch.put(
                Family.CATALOGUE,
                Entries.ATTRIBUTE_LISTS.key(Replica.CATALOGUE, Long.toString(TOTAL.number())),
                AttributeListCodec.put(new BinaryWriter(16), STATE).toByteArray());
        store.write(batch);

        assertThat(keep(TOTAL, PLENTY))
                .isInstanceOfSatisfying(
                        Reply.Rejected.class,
                        rejected -> assertThat(rejected.kind()).isEqualTo(Kind.VALIDATION));
        assertThat(new GroupStateMachine(Shard.CATALOGUE, store)
                        .catalogue()
                        .attributeLists()
                        .get(TOTAL.number()))
                .isEqualTo(STATE);
    }

    @Test
    void shouldBeAcceptedOnlyByTheCatalogue() {
        Machines data = new Machines(new GroupStateMachine(new Shard(1, 0, StoreLayout.HASH_MAX), new MemoryStore()));

        assertThat(data.apply(new Command.KeepAttributeList(TOTAL, PLENTY))).isInstanceOf(Reply.Rejected.class);
    }

    /** Holds for any batching of commands and any crashes in between. */
    @Test
    void shouldMakeAllReplicasEqual() {
        RandomGenerator random = Seed.random(AttributeListsTransitionTest.class);
        Map<Long, AttributeList> expected = new HashMap<>();
        List<Reply.Rejected.Kind> rejections = new ArrayList<>();
        List<StateMachine.Entry> log = new ArrayList<>();
        long bytes = 0;
        for (int index = 1; index <= 1_000; index++) {
            Command command = command(random);
            UUID id = new UUID(random.nextLong(), random.nextLong());
            log.add(new StateMachine.Entry(
                    index, 1, CommandCodec.encode(new Request(id, index - 1, 1_000L + index, null, command))));
            Reply reply = group.apply(new Request(id, index - 1, 1_000L + index, null, command));
            if (reply instanceof Reply.Rejected rejected) {
                rejections.add(rejected.kind());
            } else if (command instanceof Command.KeepAttributeList keep
                    && expected.putIfAbsent(keep.list().number(), keep.list()) == null) {
                bytes += keep.list().bytes();
                assertThat(bytes).isLessThanOrEqualTo(keep.maxBytes());
            }
        }
        assertThat(rejections).isNotEmpty().containsOnly(Kind.LIMIT_EXCEEDED);
        assertThat(group.machine.catalogue().attributeLists().bytes()).isEqualTo(bytes);
        assertThat(group.machine.catalogue().attributeLists().byNumber()).hasSameSizeAs(expected);
        expected.forEach((number, list) -> assertThat(kept(list)).isEqualTo(list));
        for (int replica = 0; replica < 5; replica++) {
            assertThat(content(replay(log, random))).isEqualTo(content(store));
        }
    }

    private static Command command(RandomGenerator random) {
        if (random.nextInt(10) == 0) {
            return new Command.SetSweeps(new SweepSettings(1 + random.nextInt(5), false));
        }
        List<String> names = random.ints(1 + random.nextInt(3), 0, 7)
                .distinct()
                .mapToObj(name -> "name" + name)
                .toList();
        return new Command.KeepAttributeList(new AttributeList(names), 10_000 + random.nextInt(20_000));
    }

    private static MemoryStore replay(List<StateMachine.Entry> log, RandomGenerator random) {
        MemoryStore replica = new MemoryStore();
        GroupStateMachine machine = new GroupStateMachine(Shard.CATALOGUE, replica);
        while (machine.applied().index() < log.size()) {
            int from = (int) machine.applied().index();
            machine.apply(log.subList(from, Math.min(log.size(), from + 1 + random.nextInt(20))));
            assertThat(new GroupStateMachine(Shard.CATALOGUE, replica).catalogue())
                    .isEqualTo(machine.catalogue());
            if (random.nextInt(4) == 0) {
                replica.flush();
            } else if (random.nextInt(10) == 0) {
                replica = replica.crashed();
                machine = new GroupStateMachine(Shard.CATALOGUE, replica);
            }
        }
        return replica;
    }

    private static Map<String, String> content(MemoryStore replica) {
        Map<String, String> content = new TreeMap<>();
        for (Family family : List.of(Family.CATALOGUE, Family.REQUESTS)) {
            try (Cursor cursor = replica.scan(
                    family, StoreLayout.groupFrom(Replica.CATALOGUE), StoreLayout.groupTo(Replica.CATALOGUE), true)) {
                while (cursor.next()) {
                    content.put(
                            family + " " + HexFormat.of().formatHex(cursor.key()),
                            HexFormat.of().formatHex(cursor.value()));
                }
            }
        }
        return content;
    }
}
