package dev.tepui.storage.group.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.WrittenKeys;
import dev.tepui.storage.model.command.WrittenKeysCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.item.Bytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteJournalTest {
    private static final Shard OWNED = new Shard(0, 0, 0xFFFF);

    private final WriteJournal journal = new WriteJournal();

    private static ItemKey key(int table, int number) {
        return new ItemKey(table, number & 0xFFFF, new Bytes(new byte[] {1, (byte) (number >> 16)}));
    }

    private void write(long index, List<ItemKey> keys) {
        journal.record(
                keys.stream()
                        .map(key -> new Bytes(StoreLayout.item(key.table(), key.hash(), key.key())))
                        .toList(),
                index);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 2 * WriteJournal.TABLES_MAX})
    void shouldNeverOmitAWrite(int tables) {
        Random random = new Random(tables);
        List<List<ItemKey>> log = new ArrayList<>();
        for (int index = 1; index <= 100; index++) {
            log.add(random.ints(random.nextInt(300))
                    .mapToObj(number -> key(1 + random.nextInt(tables), number))
                    .toList());
            write(index, log.getLast());

            int since = random.nextInt(index + 1);
            WrittenKeys written = journal.since(since, index, OWNED);
            Set<Long> fingerprints = new HashSet<>(written.fingerprints());
            Set<Integer> changed = new HashSet<>(written.tables());
            assertThat(log.subList(since, index).stream().flatMap(List::stream))
                    .allMatch(key -> !written.isComplete()
                            || changed.contains(key.table())
                            || fingerprints.contains(WrittenKeys.fingerprint(key)));
        }
    }

    @Test
    void shouldReportOnlyTheTableOfABurst() {
        write(1, List.of(key(1, 0)));
        write(
                2,
                IntStream.range(0, 2 * WriteJournal.WRITES_MAX)
                        .mapToObj(number -> key(2, number))
                        .toList());

        assertThat(journal.since(1, 2, OWNED).tables()).containsExactly(2);
        assertThat(journal.since(2, 2, OWNED)).isEqualTo(new WrittenKeys(2, 0, 0xFFFF, true, List.of(), List.of()));
    }

    @Test
    void shouldReportDroppedAndSealedTablesWithTheirLocalIndexes() {
        journal.record(new Command.DropTable(3, 2), 1);
        journal.record(new Command.SealTable(7, 1), 2);

        assertThat(journal.since(0, 2, OWNED).tables()).containsExactlyInAnyOrder(3, 4, 7);
    }

    @Test
    void shouldKnowNothingBeforeAResetOrOfAnotherHistory() {
        journal.reset(5);

        assertThat(IntStream.rangeClosed(4, 7)
                        .mapToObj(since -> journal.since(since, 6, OWNED).isComplete()))
                .containsExactly(false, true, true, false);
    }

    @Test
    void shouldKeepItsWireFormat() {
        WrittenKeys written =
                new WrittenKeys(9, 1, 0xFFFF, true, List.of(3), List.of(WrittenKeys.fingerprint(key(2, 0xABCD))));
        byte[] bytes = WrittenKeysCodec.encode(written);

        assertThat(HexFormat.of().formatHex(bytes))
                .isEqualTo("0000000000000009" + "0001ffff01" + "0100000003" + "0100000002abcdffe6");
        assertThat(WrittenKeysCodec.decode(bytes)).isEqualTo(written);
    }
}
