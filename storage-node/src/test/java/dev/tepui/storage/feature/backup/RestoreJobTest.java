package dev.tepui.storage.feature.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.background.job.JobScheduler;
import dev.tepui.storage.background.runner.BackgroundRunner;
import dev.tepui.storage.feature.backup.file.ArchiveWriter;
import dev.tepui.storage.feature.backup.file.FullCopy;
import dev.tepui.storage.feature.backup.file.MemoryScratch;
import dev.tepui.storage.group.consensus.Replica;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.pool.request.admission.BackgroundBudget;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.RealTime;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests restore jobs on the real state machines. */
class RestoreJobTest {
    private static final int GROUPS = 3;
    private static final int ITEMS = 500;
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final long AT_MILLIS = 1_764_000_000_000L;
    private static final Archive ARCHIVE = new Archive("pool", "source", "backup-1", GROUPS);
    private static final TableDefinition DEFINITION = new TableDefinition(
            "restored",
            List.of(new AttributeDefinition("id", KeyType.N)),
            List.of(new KeyElement("id", Role.HASH)),
            List.of(),
            List.of(),
            BillingMode.PAY_PER_REQUEST,
            null,
            Options.NONE);

    private final InMemoryPool pool = new InMemoryPool();
    private final MemoryObjectStore store = new MemoryObjectStore();
    private final RealTime time = new RealTime();
    private final BackgroundRunner runner = new BackgroundRunner(time, new BackgroundBudget(time, 1));
    private final Set<Integer> led = new ConcurrentSkipListSet<>(Set.of(Replica.CATALOGUE, 0, 1, 2, 3));
    private final JobScheduler jobs = new JobScheduler(
            new JobScheduler.Parts(
                    pool, pool::current, led::contains, FakePoolTime.of(pool::nowMillis), runner, () -> false),
            Map.of(
                    Job.Restore.class,
                    new RestoreJob(pool, runner, pool::current, stores(), remote -> stores(), MemoryScratch::new)));

    @AfterEach
    void stop() {
        jobs.close();
        runner.close();
        time.close();
    }

    @Test
    void shouldFillATableWithTheItemsOfAllGroupsAndOpenIt() {
        archive();
        begin();

        jobs.start();

        awaitOpen();
        Table table = pool.current().get("restored");
        for (int id = 0; id < ITEMS; id++) {
            assertThat(stored(table, id)).isEqualTo(item(id));
        }
        // The job record is deleted.
        await().atMost(PATIENCE).until(() -> job() == null);
    }

    @Test
    void shouldReportWhyItIsStalledAndResumeAfterwards() {
        archive();
        begin();
        store.failWith(new ObjectStoreException(ObjectStoreException.Kind.UNAVAILABLE, "no route to the store", null));

        jobs.start();

        await().atMost(PATIENCE).until(() -> job().failure() != null);
        assertThat(job().failure()).isEqualTo(new Job.Failure("UNAVAILABLE", "no route to the store"));
        assertThat(job().status()).isEqualTo(Job.Status.RUNNING);
        store.failWith(null);
        awaitOpen();
    }

    @Test
    void shouldLoadOnePartAtATime() {
        begin();
        Set<Thread> loaders = ConcurrentHashMap.newKeySet();
        AtomicInteger attempts = new AtomicInteger();
        archive();
        pool.fail(() -> {
            loaders.add(Thread.currentThread());
            attempts.incrementAndGet();
            return new Groups.UnavailableException("no leader");
        });

        jobs.start();

        await().atMost(PATIENCE).until(() -> attempts.get() > 12);
        assertThat(loaders)
                .filteredOn(thread -> thread.getName().startsWith("job-"))
                .hasSize(1);
    }

    @Test
    void shouldLeaveThePartsOfOtherLeadersToThem() {
        archive();
        begin();
        led.retainAll(Set.of(Replica.CATALOGUE, 1));

        jobs.start();

        await().atMost(PATIENCE).until(() -> !job().done().isEmpty());
        assertThat(job().done()).containsExactly(1);
        assertThat(job().status()).isEqualTo(Job.Status.RUNNING);
        led.addAll(Set.of(0, 2));
        awaitOpen();
    }

    @Test
    void shouldWaitForGroupsWithoutALeader() {
        archive();
        begin();
        AtomicInteger rejected = new AtomicInteger();
        pool.fail(() -> {
            rejected.incrementAndGet();
            return new Groups.UnavailableException("no leader");
        });

        jobs.start();

        await().atMost(PATIENCE).until(() -> rejected.get() > 0);
        assertThat(job().done()).isEmpty();
        pool.fail(null);
        awaitOpen();
        assertThat(stored(pool.current().get("restored"), ITEMS - 1)).isEqualTo(item(ITEMS - 1));
    }

    @Test
    void shouldFailOnADamagedArchiveAndNameTheObject() {
        archive();
        begin();
        String damaged = store.names().stream()
                .filter(name -> name.contains("/items/"))
                .findFirst()
                .orElseThrow();
        store.put(damaged, new byte[100]);

        jobs.start();

        await().atMost(PATIENCE).until(() -> job().status() == Job.Status.FAILED);
        assertThat(job().failure().code()).isEqualTo("DamagedArchive");
        assertThat(job().failure().message()).contains(damaged);
        assertThat(pool.current().get("restored").status()).isEqualTo(Table.Status.DELETING);
    }

    private void awaitOpen() {
        await().atMost(PATIENCE).until(() -> pool.current().get("restored").status() == Table.Status.ACTIVE);
    }

    private Job job() {
        return pool.current().jobs().get("job");
    }

    private void begin() {
        // The job runner under test does this work instead.
        pool.stopBackups(true);
        Job.Restore restore = new Job.Restore(0, ARCHIVE, AT_MILLIS, "arn", null, 0);
        Job job = new Job(
                "job",
                restore,
                GROUPS,
                Collections.emptySortedSet(),
                Job.Status.RUNNING,
                AT_MILLIS,
                0,
                Job.Counts.NONE,
                null);
        pool.write(
                Replica.CATALOGUE,
                new Command.BeginJob(job, new Command.DeclareTable(DEFINITION, null, null, "id", AT_MILLIS)));
    }

    /** Archives a source table with another number, whose items therefore have other hashes. */
    private void archive() {
        KeyCodec keys = KeyCodec.of(new Table(900, "source", DEFINITION, Table.Status.ACTIVE, null, 0));
        NavigableMap<Bytes, Bytes> items = new TreeMap<>();
        for (int id = 0; id < ITEMS; id++) {
            items.put(keys.positionOf(item(id)), item(id));
        }
        for (int group = 0; group < GROUPS; group++) {
            KeyCodec.Range range = KeyCodec.hashes(0x10000 / GROUPS * group, 0x10000 / GROUPS * (group + 1) - 1);
            FullCopy copy = new ArchiveWriter(store, ARCHIVE, group).copy(keys, Position.START, UUID.randomUUID());
            items.subMap(range.from(), range.to()).values().forEach(copy::add);
            copy.finish(AT_MILLIS);
        }
    }

    private static Bytes item(int id) {
        return new Bytes(ItemCodec.encode(new Item(Map.of("id", new AttributeValue.N(BigDecimal.valueOf(id))))));
    }

    private Bytes stored(Table table, int id) {
        KeyCodec.Key key = KeyCodec.of(table).encode(Map.of("id", new AttributeValue.N(BigDecimal.valueOf(id))));
        Read read = new Read.GetItem(ItemKey.of(table.number(), key));
        return ((ReadReply.ItemIs) pool.read(pool.groupOf(key.hash()), read, true)
                        .toCompletableFuture()
                        .join())
                .item();
    }

    private ObjectStores stores() {
        return new ObjectStores() {
            @Override
            public ObjectStore ofPool() {
                return store;
            }

            @Override
            public ObjectStore bucket(String name) {
                throw new UnsupportedOperationException("restores use the pool's own");
            }
        };
    }
}
