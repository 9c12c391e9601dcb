package dev.tepui.e2e.bench.system;

import dev.tepui.e2e.bench.load.Load;
import dev.tepui.e2e.bench.load.LoadGenerator;
import dev.tepui.e2e.bench.load.Workload;
import dev.tepui.e2e.pool.StandalonePool;
import dev.tepui.e2e.process.CloudVolume;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** A pool on {@link PodVolumes}, under the name of its column in a report. */
public record VolumePool(String name, ManagedPool managed, PodVolumes volumes) implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofHours(2);

    public StandalonePool members() {
        return managed.members();
    }

    public List<InetSocketAddress> addresses() {
        return members().addresses();
    }

    /** Each measurement begins at a random request, so that it does not find the previous one's items in the cache. */
    public Measurement measure(Workload workload, Load load) throws IOException {
        long first = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
        return Measurement.of(managed.target(), workload, new LoadGenerator(this::addresses, workload, first), load);
    }

    /** Lets compactions finish at the host's speed, and then gives the volumes the limits of gp3. */
    public void settle() throws IOException {
        volumes.limit(CloudVolume.Limits.NONE);
        volumes.awaitQuiet();
        IdleThreshold.POOL_SETTLED.await(managed.target());
        volumes.limit(CloudVolume.Limits.GP3);
    }

    /** Starts a member, and returns the seconds until it is ready. */
    public double start(int member) {
        long startNanos = System.nanoTime();
        managed.restart(member)
                .awaitUntil("the member is ready", () -> members().responds(member, "/ready"), PATIENCE);
        return (System.nanoTime() - startNanos) / 1e9;
    }

    /** Stops a member gracefully, and returns the seconds from its next start until it is ready. */
    public double restart(int member) {
        members().processes().get(member).stop(PATIENCE);
        return start(member);
    }

    @Override
    public void close() throws IOException {
        volumes.limit(CloudVolume.Limits.NONE);
        managed.close();
        volumes.close();
    }
}
