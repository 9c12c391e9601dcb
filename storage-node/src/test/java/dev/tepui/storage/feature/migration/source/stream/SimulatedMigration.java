package dev.tepui.storage.feature.migration.source.stream;

import dev.tepui.storage.feature.migration.source.SourceChange;
import dev.tepui.storage.feature.migration.source.StreamFollower;
import dev.tepui.storage.model.item.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Copies a simulated table and applies a follower's changes. Requests complete late and in random order. */
final class SimulatedMigration {
    final SimulatedStream source;
    final StreamFollowers followers;
    final List<Runnable> requests = new ArrayList<>();
    final List<SourceChange> delivered = new ArrayList<>();
    long[] target;
    StreamFollower follower;
    StreamFollower.Batch batch;

    private final RandomGenerator random;

    SimulatedMigration(RandomGenerator random) {
        this.random = random;
        source = new SimulatedStream(random);
        followers = new StreamFollowers(
                source, () -> source.nowMillis, millis -> source.nowMillis += millis, DeferredExecutor::new);
    }

    /** Starts to follow, then copies the table. */
    void start() {
        requests.clear();
        follower = followers.fromNow(SimulatedStream.ARN);
        target = source.table.clone();
    }

    void resume(Bytes checkpoint) {
        requests.clear();
        follower = followers.resume(checkpoint);
    }

    /** Advances the clock a little, completes some requests and applies one batch. */
    void step() {
        source.nowMillis += 1 + random.nextInt(60);
        for (int i = requests.size() - 1; i >= 0; i--) {
            if (random.nextInt(4) > 0) {
                requests.remove(random.nextInt(requests.size())).run();
            }
        }
        try {
            batch = follower.poll(0);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        for (SourceChange change : batch.changes()) {
            target[(int) SimulatedStream.number(change.key())] = SimulatedStream.number(change.newImage());
        }
        delivered.addAll(batch.changes());
    }

    /** Steps until the follower reports that it has caught up with the present, and returns how long that took. */
    long drain() {
        long from = source.nowMillis;
        stepUntil(() -> batch.caughtUpMillis() >= from);
        return source.nowMillis - from;
    }

    void stepUntil(BooleanSupplier goal) {
        long deadline = source.nowMillis + TimeUnit.MINUTES.toMillis(10);
        do {
            step();
            if (source.nowMillis > deadline) {
                ShardLineage lineage =
                        StreamCheckpoint.decode(follower.checkpoint()).lineage();
                throw new AssertionError("the follower is stuck at %d: %s, childless %s, readable %s"
                        .formatted(source.nowMillis, batch, lineage.childless(), lineage.readable()));
            }
        } while (!goal.getAsBoolean());
    }

    void stepFor(long millis) {
        long until = source.nowMillis + millis;
        stepUntil(() -> source.nowMillis >= until);
    }

    private final class DeferredExecutor extends AbstractExecutorService {
        @Override
        public void execute(Runnable request) {
            requests.add(request);
        }

        @Override
        public void shutdown() {
            requests.clear();
        }

        @Override
        public List<Runnable> shutdownNow() {
            shutdown();
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return false;
        }
    }
}
