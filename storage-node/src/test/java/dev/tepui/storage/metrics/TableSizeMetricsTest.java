package dev.tepui.storage.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.pool.request.placement.LocalReplicas;
import io.prometheus.client.CollectorRegistry;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the table size metrics against real state machines. */
class TableSizeMetricsTest {
    private static final int ITEMS = 40;

    private final TestServer server = new TestServer();
    private final InMemoryPool pool = server.pool();
    private final CollectorRegistry registry = new CollectorRegistry();
    private IntPredicate leads = group -> true;

    /** Presents the whole pool as the replicas of one node. */
    private record Local(InMemoryPool pool) implements LocalReplicas {
        @Override
        public Optional<Replica> replica(int group) {
            return Optional.empty();
        }

        @Override
        public long appliedIndex(int group) {
            return 0;
        }

        @Override
        public boolean serves(int group) {
            return true;
        }

        @Override
        public boolean mayMiss(int group, Read read, long known) {
            return false;
        }

        @Override
        public ReadReply read(int group, Read read) {
            return pool.read(group, read, false).toCompletableFuture().join();
        }

        @Override
        public ReadReply readFromMemory(int group, Read.GetItem read) {
            return null;
        }
    }

    private void fill() {
        server.call("CreateTable", """
                {"TableName":"orders","BillingMode":"PAY_PER_REQUEST",
                 "AttributeDefinitions":[{"AttributeName":"pk","AttributeType":"S"}],
                 "KeySchema":[{"AttributeName":"pk","KeyType":"HASH"}]}""");
        for (int i = 0; i < ITEMS; i++) {
            server.call("PutItem", "{\"TableName\":\"orders\",\"Item\":{\"pk\":{\"S\":\"%02d\"}}}".formatted(i));
        }
        new TableSizeMetrics(new TableSizeMetrics.Sources(
                        pool::current, pool, group -> leads.test(group), new Local(pool), new MemoryStore()))
                .register(registry);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private double sample(Metric metric, String... values) {
        Double value = registry.getSampleValue(metric.id(), metric.labels(), values);
        return value == null ? -1 : value;
    }

    /** The sum over all groups. */
    private double total(Metric metric, String... values) {
        return IntStream.range(0, pool.count())
                .mapToObj(group -> Stream.concat(Stream.of(values), Stream.of(String.valueOf(group))))
                .mapToDouble(labels -> Math.max(0, sample(metric, labels.toArray(String[]::new))))
                .sum();
    }

    @Test
    void shouldReportItemsAndBytesOfTheGroupsThatTheNodeLeads() {
        fill();
        assertThat(total(Metric.TABLE_ITEMS, "orders")).isEqualTo(ITEMS);
        assertThat(total(Metric.TABLE_BYTES, "orders")).isEqualTo(4.0 * ITEMS);

        leads = group -> group == 0;
        double here = sample(Metric.TABLE_ITEMS, "orders", "0");
        leads = group -> group != 0;
        assertThat(here).isBetween(1.0, ITEMS - 1.0);
        assertThat(total(Metric.TABLE_ITEMS, "orders")).isEqualTo(ITEMS - here);
    }

    @Test
    void shouldForgetATableThatIsDropped() {
        fill();
        pool.remove("orders");
        assertThat(sample(Metric.TABLE_ITEMS, "orders", "0")).isEqualTo(-1);
    }

    @Test
    void shouldReportIndexBackfillProgressUntilComplete() {
        fill();
        pool.stopIndexesAt(TableIndex.Status.BACKFILLING);
        server.call("UpdateTable", """
                {"TableName":"orders","AttributeDefinitions":[{"AttributeName":"s","AttributeType":"S"}],
                 "GlobalSecondaryIndexUpdates":[{"Create":{"IndexName":"by-s",
                   "KeySchema":[{"AttributeName":"s","KeyType":"HASH"}],"Projection":{"ProjectionType":"ALL"}}}]}""");
        assertThat(sample(Metric.INDEX_BACKFILL_PERCENT, "orders", "by-s", "0")).isBetween(0.0, 100.0);

        pool.stopIndexesAt(null);
        assertThat(sample(Metric.INDEX_BACKFILL_PERCENT, "orders", "by-s", "0")).isEqualTo(-1);
    }

    @Test
    void shouldReportIndexSizes() {
        fill();
        server.call("UpdateTable", """
                {"TableName":"orders","AttributeDefinitions":[{"AttributeName":"pk","AttributeType":"S"}],
                 "GlobalSecondaryIndexUpdates":[{"Create":{"IndexName":"again",
                   "KeySchema":[{"AttributeName":"pk","KeyType":"HASH"}],"Projection":{"ProjectionType":"ALL"}}}]}""");
        assertThat(total(Metric.INDEX_BYTES, "orders", "again")).isEqualTo(4.0 * ITEMS);
    }
}
