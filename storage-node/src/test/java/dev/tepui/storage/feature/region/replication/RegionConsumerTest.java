package dev.tepui.storage.feature.region.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.background.delivery.AssumedLeadership;
import dev.tepui.storage.background.delivery.ChangeBatch;
import dev.tepui.storage.background.delivery.NotDeliveredException;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.control.region.RegionContact;
import dev.tepui.storage.pool.control.region.RegionLink;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.testing.IntegrationTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests sending to and receiving from another region under faults. */
@Timeout(60)
@IntegrationTest
class RegionConsumerTest {
    private static final String HERE = "us-east-1";
    private static final String THERE = "eu-west-1";

    private final SharedPools pools = new SharedPools(HERE, THERE);
    private final InMemoryPool pool = pools.region(HERE).pool();
    private final OtherRegion other = new OtherRegion();
    private Table table;

    /** Accepts everything unless the test configures otherwise. */
    private static final class OtherRegion implements RegionLink {
        private final List<ItemBatch> batches = new ArrayList<>();
        private RegionContact contact = new RegionContact(THERE, true, 1, 0L, null);
        private List<Integer> waiting = List.of();

        @Override
        public String here() {
            return HERE;
        }

        @Override
        public List<String> others() {
            return List.of(THERE);
        }

        @Override
        public RegionContact contact(String region) {
            return contact;
        }

        @Override
        public CompletionStage<ItemBatch.Outcome> send(String region, ItemBatch batch) {
            batches.add(batch);
            return CompletableFuture.completedFuture(new ItemBatch.Outcome(waiting, 0, 0));
        }

        @Override
        public CompletionStage<RegionHandshake> exchangeHandshake(String region, RegionHandshake handshake) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<RegionRequest.Outcome> ask(String region, RegionRequest demand) {
            throw new AssertionError();
        }
    }

    @BeforeEach
    void join() {
        call(
                "CreateTable",
                "'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],"
                        + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],'BillingMode':'PAY_PER_REQUEST'");
        call("UpdateTable", "'ReplicaUpdates':[{'Create':{'RegionName':'" + THERE + "'}}]");
        pools.pass(15_000);
        table = pool.current().get("orders");
        pools.partition(THERE);
    }

    private void call(String operation, String members) {
        pools.region(HERE).call(operation, "{'TableName':'orders'," + members + "}");
    }

    private void put(String id) {
        call("PutItem", "'Item':{'id':{'S':'" + id + "'}}");
    }

    /** Returns all changes of the group that owns the most recently written item. */
    private ChangeBatch changes() {
        for (int group = 0; group < pool.count(); group++) {
            Read read = new Read.GetChanges(table.number(), Position.START, 100, 64 << 20);
            ReadReply reply = pool.read(group, read, true).toCompletableFuture().join();
            if (reply instanceof ReadReply.ChangesAre page && page.changes().size() >= 3) {
                return new ChangeBatch(
                        group, page.changes(), page.upTo(), 0, new AssumedLeadership(group, any -> true), page.upTo());
            }
        }
        throw new AssertionError("no group has three changes");
    }

    private Position deliver(ChangeBatch batch) {
        RegionConsumers sending = new RegionConsumers(new RegionConsumers.Parts(
                pool,
                other,
                FakePoolTime.of(() -> pool.nowMillis()),
                Runnable::run,
                new Random(1),
                RegionObserver.NONE));
        return sending.of(table).getFirst().deliver(batch).toCompletableFuture().join();
    }

    @Test
    void shouldSendAnItemOnceHoweverOftenItHasChanged() {
        for (int i = 0; i < 3; i++) {
            put("one");
        }

        ChangeBatch batch = changes();
        assertThat(deliver(batch)).isEqualTo(batch.upTo());
        assertThat(other.batches).hasSize(1);
        assertThat(other.batches.getFirst().items()).hasSize(1);
        assertThat(other.batches.getFirst().tableId())
                .isEqualTo(pools.region(THERE).pool().current().get("orders").id());
    }

    @Test
    void shouldSendLargeItemsInParts() {
        for (int i = 0; i < 30; i++) {
            call("PutItem", "'Item':{'id':{'S':'item " + i + "'},'text':{'S':'" + "x".repeat(200_000) + "'}}");
        }

        ChangeBatch batch = changes();
        assertThat(deliver(batch)).isEqualTo(batch.upTo());
        assertThat(other.batches).hasSizeBetween(2, 8);
        assertThat(other.batches.stream().mapToInt(sent -> sent.items().size()).sum())
                .isEqualTo(batch.changes().size());
    }

    @Test
    void shouldResumeAtTheFirstItemLockedInTheOtherRegion() {
        for (int i = 0; i < 20; i++) {
            put("item " + i);
        }
        ChangeBatch batch = changes();
        other.waiting = List.of(1);
        assertThat(deliver(batch)).isEqualTo(batch.changes().get(0).position());

        other.waiting = List.of(0);
        assertThatThrownBy(() -> deliver(batch))
                .hasCauseInstanceOf(NotDeliveredException.class)
                .hasMessageContaining("locked");
    }

    /** A version from a fast clock would keep winning there until that time is reached. */
    @Test
    void shouldHoldBackVersionsAheadOfTheRemoteClock() {
        for (int i = 0; i < 3; i++) {
            put("one");
        }
        other.contact = new RegionContact(THERE, true, 1, -3_600_000L, null);

        assertThatThrownBy(() -> deliver(changes())).hasMessageContaining("3600 s ahead of the clock of " + THERE);
        assertThat(other.batches).isEmpty();
    }

    @Test
    void shouldRequestSmallBatchesWhileTheRegionIsUnreachable() {
        for (int i = 0; i < 3; i++) {
            put("one");
        }
        other.contact = new RegionContact(THERE, false, 1, 0L, "connection refused");

        assertThatThrownBy(() -> deliver(changes()))
                .isInstanceOf(CompletionException.class)
                .hasMessageContaining("connection refused")
                .extracting(failure ->
                        ((NotDeliveredException) failure.getCause()).retry().changesMax())
                .isEqualTo(1);
    }

    private ItemBatch.Outcome take(String tableId, RegionalItem item) {
        return new InboundItemRouter(pool, pool::current, FakePoolTime.of(() -> pool.nowMillis()), RegionObserver.NONE)
                .take(THERE, new ItemBatch("orders", tableId, List.of(item)))
                .toCompletableFuture()
                .join();
    }

    /** A group that cannot decode a command stops on all its replicas. */
    @Test
    void shouldRejectDataThatIsNotAnItemOfTheTable() {
        for (int i = 0; i < 3; i++) {
            put("one");
        }
        Change change = changes().changes().getLast();
        VersionTimestamp later = new VersionTimestamp(pool.nowMillis() + 1, 0, THERE);
        deliver(changes());
        Bytes item = other.batches.getFirst().items().getFirst().item();
        assertThat(take(table.id(), new RegionalItem(change.key(), item, later)).taken())
                .isEqualTo(1);
        assertThat(take(table.id(), new RegionalItem(change.key(), item, later)).taken())
                .as("the same once more")
                .isZero();

        VersionTimestamp ahead = new VersionTimestamp(pool.nowMillis() + 100_000, 0, THERE);
        assertThatThrownBy(() -> take(table.id(), new RegionalItem(change.key(), item, ahead)))
                .hasMessageContaining("ahead of the receiving region's clock");
        assertThatThrownBy(() -> take("other", new RegionalItem(change.key(), item, later)))
                .hasMessageContaining("no longer exists");
        assertThatThrownBy(() -> take(table.id(), new RegionalItem(new Bytes(new byte[] {1, 0, 0}), item, later)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() ->
                        take(table.id(), new RegionalItem(change.key(), new Bytes(new byte[] {1, 2, 3}), later)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
