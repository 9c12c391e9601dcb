package dev.tepui.operator.apply;

import dev.tepui.crd.volume.VolumePatch;
import dev.tepui.crd.volume.VolumeRetention;
import dev.tepui.operator.observe.VolumeInventory;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Gives released volumes their original reclaim policy when they are no longer kept. Their pool may not exist, so this
 * is no reconciler. Every operator runs it: the decision depends only on the volume, and a write applies only to the
 * version that was read.
 */
public record VolumeExpiry(KubernetesClient client, VolumeInventory inventory, InstantSource clock) {
    private static final Logger LOG = Logger.getLogger(VolumeExpiry.class);

    /** Runs until the process exits. */
    @SuppressWarnings("FutureReturnValueIgnored") // sweep logs its failures
    public void start(Duration interval) {
        Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("volume-expiry").factory())
                .scheduleWithFixedDelay(this::sweep, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void sweep() {
        try {
            inventory.all().orElse(List.of()).stream()
                    .flatMap(volume -> new VolumeRetention(volume).expire(clock.instant()).stream())
                    .forEach(this::write);
        } catch (RuntimeException e) {
            LOG.warn("cannot check the kept volumes", e);
        }
    }

    /** The next sweep retries a failed write. */
    private void write(VolumePatch patch) {
        try {
            inventory.put(VolumeProtector.write(patch, client));
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                LOG.warnf(e, "cannot restore the reclaim policy of a volume name=%s", patch.name());
            }
        }
    }
}
