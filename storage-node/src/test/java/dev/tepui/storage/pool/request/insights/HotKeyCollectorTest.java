package dev.tepui.storage.pool.request.insights;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.RandomCases;
import dev.tepui.storage.group.consensus.Messenger;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.property.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three members count keys, and the first one merges their counts through the members' real messages. */
class HotKeyCollectorTest implements Messenger {
    private static final MemberList MEMBERS = MemberList.parse("a/pool-a-0,b/pool-b-0,c/pool-c-0", 8010);
    private static final Table TABLE = InsightsTables.table(true);
    private static final KeyCodec CODEC = KeyCodec.of(TABLE);

    private final RandomGenerator random = Seed.random(HotKeyCollectorTest.class);
    private final Map<String, MessageDispatcher> reachable = new HashMap<>();
    private final List<HotKeyCollector> collectors = new ArrayList<>();
    private Catalogue catalogue = InsightsTables.catalogue(TABLE);
    private long nowMillis = 1_764_000_000_000L;

    @BeforeEach
    void startMembers() {
        for (Member member : MEMBERS.members()) {
            KeyCounters counters = new KeyCounters(() -> catalogue, () -> nowMillis);
            counters.refresh();
            collectors.add(new HotKeyCollector(counters, MEMBERS::members, member, this));
            reachable.put(member.address(), new MessageDispatcher());
            collectors.getLast().registerHandlers(reachable.get(member.address()));
        }
    }

    @Override
    public void handle(Handler handler) {
        throw new UnsupportedOperationException("each member has its own dispatcher");
    }

    @Override
    public CompletionStage<byte[]> send(String address, byte[] request, Duration timeout) {
        return reachable.containsKey(address)
                ? reachable.get(address).handle(request)
                : CompletableFuture.failedFuture(new NotSentException("unreachable"));
    }

    private KeyCounter counter(int member) {
        return collectors.get(member).counters().of(TABLE, null);
    }

    private void access(int member, String customer, double units) {
        counter(member).countAccess(InsightsTables.key(CODEC, customer, random.nextInt(100)), units);
    }

    private HotKeyCollector.Report report() {
        return collectors.getFirst().collect(TABLE, null).toCompletableFuture().join();
    }

    private Map<String, Double> accessed() {
        Map<String, Double> counts = new LinkedHashMap<>();
        for (KeyCounts.Count one : report().traffic().accessed().keys()) {
            counts.put(((AttributeValue.S) CODEC.decodePartition(one.key()).get("customer")).value(), one.count());
        }
        return counts;
    }

    /** The flattest distribution is the hardest for the sketch. */
    static DoubleStream skews() {
        return DoubleStream.of(0.8, 0.99, 1.2).limit(RandomCases.of(3));
    }

    @ParameterizedTest
    @MethodSource("skews")
    void shouldFindTheTopTenOfAMillionKeys(double skew) {
        IntSupplier ranks = InsightsTables.zipf(1_000_000, skew, random);
        Map<String, Double> exact = new HashMap<>();
        for (int i = 0; i < 300_000; i++) {
            // The permutation makes the order of the keys unrelated to their ranks.
            String customer = "customer-" + (ranks.getAsInt() * 7919L + 13) % 1_000_000;
            double units = random.nextBoolean() ? 0.5 : 1;
            access(random.nextInt(3), customer, units);
            exact.merge(customer, units, Double::sum);
            nowMillis += i % 5 == 0 ? 1 : 0;
        }

        Map<String, Double> found = accessed();

        List<String> top = exact.keySet().stream()
                .sorted(Comparator.<String, Double>comparing(exact::get).reversed())
                .limit(10)
                .toList();
        assertThat(found.keySet().stream().limit(10).filter(top::contains)).hasSizeGreaterThanOrEqualTo(9);
        found.forEach((customer, count) -> assertThat(count).isLessThanOrEqualTo(exact.get(customer)));
        assertThat(found.get(top.getFirst())).isGreaterThan(0.98 * exact.get(top.getFirst()));
        assertThat(report().traffic().accessed().total())
                .isEqualTo(exact.values().stream().mapToDouble(units -> units).sum());
    }

    @Test
    void shouldFindAKeyThatBecomesHotInAFullSketch() {
        for (int i = 0; i < 50_000; i++) {
            access(1, i > 40_000 && i % 50 == 0 ? "late" : "once-" + i, 1);
        }

        assertThat(accessed().keySet()).first().isEqualTo("late");
    }

    @Test
    void shouldBoundTheMemoryOfKeysOfTheMaximumSize() {
        String padding = "x".repeat(2_040);
        for (int i = 0; i < 3_000; i++) {
            access(1, padding + (i % 10 == 0 ? "hot" : i), 1);
        }

        assertThat(accessed().keySet()).first().isEqualTo(padding + "hot");
        assertThat(counter(1).traffic().encode().length).isLessThan(KeySketch.MAX_BYTES / 8);
    }

    @Test
    void shouldDropTrafficThatHasLeftTheWindow() {
        access(0, "old", 5);
        nowMillis += 30_000;
        access(1, "new", 1);
        nowMillis += 39_000;
        assertThat(accessed()).containsExactly(Map.entry("old", 5.0), Map.entry("new", 1.0));
        assertThat(report().traffic().windowMillis()).isEqualTo(69_000);

        nowMillis += 1_000;

        assertThat(accessed()).containsExactly(Map.entry("new", 1.0));
        assertThat(report().traffic().windowMillis()).isEqualTo(60_000);
    }

    @Test
    void shouldKeepCountingAfterTheClockIsSetBack() {
        access(0, "before", 1);
        nowMillis -= 3_600_000;
        access(0, "after", 1);
        nowMillis += 5_000;

        assertThat(accessed()).containsOnlyKeys("after");
        assertThat(report().traffic().windowMillis()).isEqualTo(5_000);
    }

    @Test
    void shouldNameUnreachableMembersAndMergeTheOthers() {
        IntStream.range(0, 3).forEach(member -> access(member, "ada", 1));
        reachable.remove("pool-b-0:8010");

        assertThat(accessed()).containsExactly(Map.entry("ada", 2.0));
        assertThat(report().members()).isEqualTo(3);
        assertThat(report().unreachable()).containsExactly("pool-b-0");
    }

    @Test
    void shouldDiscardTheKeysWhenDisabled() {
        access(1, "ada", 1);
        catalogue = InsightsTables.catalogue(InsightsTables.table(false));

        collectors.get(1).counters().refresh();

        assertThat(accessed()).isEmpty();
    }
}
