package dev.tepui.storage.pool.integrity.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.store.Damage;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.Store;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.pool.GroupLayout;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DamageScopeTest {

    private static final GroupLayout LAYOUT = GroupLayout.of(4);

    private final SortedMap<Integer, Optional<Shard>> replicas = new TreeMap<>();

    DamageScopeTest() {
        IntStream.range(-1, 4).forEach(group -> replicas.put(group, Optional.of(Shard.of(LAYOUT, group))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "100 | 7 | 200 | [0]",
                "16383 | 7 | 16385 | [0, 1]",
                "60000 | 8 | 5 | [0, 3]",
                "60000 | 9 | 5 | [0, 1, 2, 3]"
            })
    void shouldAffectTheOwnersOfTheHashesInAFileThatBeginsInTableSeven(int from, int table, int to, String groups) {
        assertThat(groups(Family.ITEMS, StoreLayout.itemsFrom(7, from), StoreLayout.itemsFrom(table, to)))
                .hasToString(groups);
    }

    @Test
    void shouldAffectAReplicaWhoseHashesAreStillArriving() {
        replicas.put(3, Optional.empty());

        assertThat(groups(Family.ITEMS, StoreLayout.itemsFrom(7, 1), StoreLayout.itemsFrom(7, 2)))
                .containsExactly(0, 3);
    }

    @Test
    void shouldAffectEveryGroupThatMayBePreparingASplitInTheRange() {
        assertThat(groups(Family.EXPIRY, StoreLayout.groupFrom(1), StoreLayout.groupTo(2)))
                .containsExactly(1, 2);
        assertThat(groups(Family.EXPIRY, StoreLayout.groupFrom(4), StoreLayout.groupTo(4)))
                .containsExactly(0, 1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 3})
    void shouldAffectOnlyTheDivergedGroup(int group) {
        assertThat(new DamageScope(replicas, LAYOUT).groups(DamageScope.ofDivergence(group)))
                .containsExactly(group);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"20000 | [1]", "0 | [0, 1, 2, 3]"})
    void shouldDiscardAllGroupsForLevelZeroButCopyTheReadableOnes(int firstUnreadable, String unreadable) {
        Store.Range file = new Store.Range(Family.ITEMS, StoreLayout.itemsFrom(7, 0), StoreLayout.itemsFrom(7, 65_000));
        Store.Range block = new Store.Range(
                Family.ITEMS, StoreLayout.itemsFrom(7, firstUnreadable), StoreLayout.itemsFrom(7, firstUnreadable + 9));
        Damage damage = new Damage(Damage.Extent.STORE, Damage.Finder.SCRUB, Path.of("1.sst"), file, block);
        DamageScope scope = new DamageScope(replicas, LAYOUT);

        assertThat(scope.groups(damage)).containsExactly(-1, 0, 1, 2, 3);
        assertThat(scope.unreadableGroups(damage)).hasToString(unreadable);
    }

    private List<Integer> groups(Family family, byte[] from, byte[] to) {
        Store.Range range = new Store.Range(family, from, to);
        return new DamageScope(replicas, LAYOUT)
                .groups(new Damage(Damage.Extent.TABLE_FILE, Damage.Finder.SCRUB, Path.of("1.sst"), range, range));
    }
}
