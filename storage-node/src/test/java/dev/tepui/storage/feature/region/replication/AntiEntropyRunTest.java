package dev.tepui.storage.feature.region.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.region.AntiEntropyQuery;
import dev.tepui.storage.model.region.TombstoneWatermark;
import dev.tepui.storage.model.region.VersionTimestamp;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AntiEntropyRunTest {
    private static final long NOON = 1_764_000_000_000L;
    private static final long HOUR = 3_600_000;

    private final AntiEntropyRegion here = new AntiEntropyRegion("us-east-1", 1, NOON - 5 * HOUR);
    private final AntiEntropyRegion there = new AntiEntropyRegion("eu-west-1", 50, NOON - 4 * HOUR);

    AntiEntropyRunTest() {
        here.join(there);
        there.join(here);
        for (int item = 0; item < 40; item++) {
            putInBoth("k" + item, stamp(item));
        }
    }

    private static VersionTimestamp stamp(long millis) {
        return new VersionTimestamp(NOON - 10 * HOUR + millis, 0, "us-east-1");
    }

    private void putInBoth(String key, VersionTimestamp stamp) {
        here.put(key, stamp);
        there.put(key, stamp);
    }

    private long missing() {
        return here.compare(NOON - HOUR).get(there.id());
    }

    /** Returns the keys of the items that are being resent. */
    private List<String> sentAgain() {
        return here.changes(Position.START);
    }

    @Test
    void shouldListNoItemsForEqualTables() {
        assertThat(missing()).isZero();

        assertThat(here.asked).hasOnlyElementsOfType(AntiEntropyQuery.Sum.class);
        assertThat(sentAgain()).isEmpty();
    }

    @Test
    void shouldResendMissingItems() {
        here.put("lost", stamp(1_000));
        here.put("k1", stamp(1_000));
        there.put("theirs", stamp(1_000));

        assertThat(missing()).isEqualTo(2);

        assertThat(sentAgain()).containsExactlyInAnyOrder("lost", "k1");
        assertThat(there.compare(NOON - HOUR)).isEqualTo(Map.of(here.id(), 1L));
    }

    @Test
    void shouldRepairDifferentContentFromExactlyOneRegion() {
        here.put("twin", "here", VersionTimestamp.FIRST);
        there.put("twin", "there", VersionTimestamp.FIRST);

        assertThat(missing()).isEqualTo(1);
        there.compare(NOON - HOUR);

        assertThat(Stream.of(here, there)
                        .filter(region -> !region.changes(Position.START).isEmpty()))
                .singleElement()
                .satisfies(winner -> assertThat(winner.stamp("twin")).isGreaterThan(VersionTimestamp.FIRST));
    }

    @Test
    void shouldNotReportEqualityWhileTheOtherRegionHasTheWinningContent() {
        here.delete("twin", stamp(1_000));
        there.put("twin", stamp(1_000));

        assertThat(missing()).isEqualTo(1);
        assertThat(sentAgain()).isEmpty();
        assertThat(there.compare(NOON - HOUR)).isEqualTo(Map.of(here.id(), 1L));
        assertThat(there.changes(Position.START)).containsExactly("twin");
    }

    @Test
    void shouldCompareItemsThatFillSeveralPages() {
        for (int item = 0; item < 100; item++) {
            here.put("large" + item, "x".repeat(350_000), stamp(item));
            there.put("large" + item, "x".repeat(350_000), stamp(item));
        }
        assertThat(missing()).isZero();

        here.put("twin", stamp(1_000));
        there.delete("twin", stamp(1_000));

        assertThat(missing()).isEqualTo(1);
    }

    @Test
    void shouldResendDeletionsOnlyWhereTheItemStillExists() {
        here.delete("k1", stamp(1_000));
        here.delete("never", stamp(1_000));

        assertThat(missing()).isEqualTo(1);

        assertThat(sentAgain()).containsExactly("k1");
    }

    @Test
    void shouldWaitForChangesInFlight() {
        here.put("late", stamp(1_000));
        here.whenSettling(() -> there.put("late", stamp(1_000)));

        assertThat(missing()).isZero();

        assertThat(here.asked).hasAtLeastOneElementOfType(AntiEntropyQuery.Find.class);
    }

    @Test
    void shouldSkipRecentWrites() {
        here.put("young", new VersionTimestamp(NOON, 0, "us-east-1"));

        assertThat(missing()).isZero();

        assertThat(here.asked).hasOnlyElementsOfType(AntiEntropyQuery.Sum.class);
    }

    @Test
    void shouldPurgeVerifiedTombstones() {
        here.delete("old", stamp(0));
        here.clock += HOUR;
        here.delete("new", stamp(0));
        here.verify(new TombstoneWatermark(new TreeMap<>(), 0, NOON - 5 * HOUR + 1, new TreeSet<>()));

        missing();

        assertThat(here.stamp("old")).isNull();
        assertThat(here.stamp("new")).isEqualTo(stamp(0));
        assertThat(here.stamp("k1")).isEqualTo(stamp(1));
    }

    @Test
    void shouldReportNothingForAnUnresponsiveRegion() {
        here.put("lost", stamp(1_000));
        here.isCut = true;

        assertThat(here.compare(NOON - HOUR)).isEmpty();
        assertThat(sentAgain()).isEmpty();
    }

    @Test
    void shouldRejectARegionThatTheTableDoesNotList() {
        AntiEntropyQuery question = new AntiEntropyQuery.Sum(AntiEntropyRegion.TABLE, there.id(), NOON, null);

        assertThatThrownBy(() -> there.respond("ap-south-1", question))
                .hasMessage("table orders does not list ap-south-1 as a replica");
    }

    @Test
    void shouldCompareSplitGroups() {
        here.groups.split(0, 5_000);
        here.put("lost", stamp(1_000));

        assertThat(missing()).isEqualTo(1);
        assertThat(sentAgain()).containsExactly("lost");
    }
}
