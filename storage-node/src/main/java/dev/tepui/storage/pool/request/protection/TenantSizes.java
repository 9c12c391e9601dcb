package dev.tepui.storage.pool.request.protection;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.placement.Groups;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures what the tables of each tenant store. Only a question about an outdated size starts a measurement, so idle
 * tenants cost nothing. Thread-safe and non-blocking.
 */
public final class TenantSizes {
    /** The age at which a size is measured again. */
    static final long VALID_MILLIS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(TenantSizes.class);

    /** Measurements of one tenant take at most this fraction of the time, however often they are requested. */
    private static final int DUTY_CYCLE = 10;

    /** The name of the table into which a BackupSchedule restores a backup ends with this. */
    private static final String VERIFICATION = "-proof";

    /**
     * The size of a tenant.
     *
     * @param bytes those of its tables, indexes and retained changes
     * @param verificationBytes those of the tables that verify its backups, which {@code bytes} excludes
     */
    public record Size(long bytes, long verificationBytes) {
        static final Size EMPTY = new Size(0, 0);

        Size plus(Table table, long more) {
            return isVerification(table)
                    ? new Size(bytes, verificationBytes + more)
                    : new Size(bytes + more, verificationBytes);
        }
    }

    /** The measurements of one tenant. Guarded by itself. */
    private static final class Meter {
        private Size last = Size.EMPTY;
        private CompletableFuture<Size> running;
        private long endedMillis = Long.MIN_VALUE / 2;
        private long tookMillis;
    }

    private final Supplier<Catalogue> catalogue;
    private final Groups groups;
    private final LongSupplier nowMillis;
    private final Map<Account, Meter> meters = new ConcurrentHashMap<>();

    public TenantSizes(Supplier<Catalogue> catalogue, Groups groups, LongSupplier nowMillis) {
        this.catalogue = catalogue;
        this.groups = groups;
        this.nowMillis = nowMillis;
    }

    static boolean isVerification(Table table) {
        return table.name().endsWith(VERIFICATION);
    }

    /** The result of the last measurement, however old it is. */
    public Size last(Account account) {
        Meter meter = meters.computeIfAbsent(account, unknown -> new Meter());
        synchronized (meter) {
            return meter.last;
        }
    }

    /** A size that is at most five seconds old, or the last one if the groups do not respond. Never fails. */
    public CompletionStage<Size> recent(Account account) {
        return within(account, VALID_MILLIS);
    }

    /** Like {@link #recent}, with another age. */
    CompletableFuture<Size> within(Account account, long ageMillis) {
        Meter meter = meters.computeIfAbsent(account, unknown -> new Meter());
        long now = nowMillis.getAsLong();
        CompletableFuture<Size> started;
        synchronized (meter) {
            if (meter.running != null) {
                return meter.running;
            }
            if (now - meter.endedMillis < Math.min(VALID_MILLIS, Math.max(ageMillis, DUTY_CYCLE * meter.tookMillis))) {
                return CompletableFuture.completedFuture(meter.last);
            }
            started = new CompletableFuture<>();
            meter.running = started;
        }
        measure(account).whenComplete((size, failure) -> {
            if (failure != null) {
                LOG.debug("cannot measure a tenant, so its last size applies account={}", account.id(), failure);
            }
            started.complete(record(meter, size, now));
        });
        return started;
    }

    private Size record(Meter meter, Size sizeOrNull, long startedMillis) {
        synchronized (meter) {
            meter.last = sizeOrNull == null ? meter.last : sizeOrNull;
            meter.running = null;
            meter.endedMillis = nowMillis.getAsLong();
            meter.tookMillis = meter.endedMillis - startedMillis;
            return meter.last;
        }
    }

    private CompletionStage<Size> measure(Account account) {
        Catalogue known = catalogue.get();
        meters.keySet().removeIf(other -> known.tenants().find(other).isEmpty());
        CompletionStage<Size> total = CompletableFuture.completedFuture(Size.EMPTY);
        for (Table table : known.tablesOf(account)) {
            for (int number : table.numbers().toArray()) {
                Read read =
                        number == table.number() ? new Read.GetChargedBytes(number) : new Read.GetStatistics(number);
                total = total.thenCompose(before -> bytes(read).thenApply(bytes -> before.plus(table, bytes)));
            }
        }
        return total;
    }

    private CompletionStage<Long> bytes(Read read) {
        CompletionStage<Long> sum = CompletableFuture.completedFuture(0L);
        for (int group = 0; group < groups.count(); group++) {
            sum = sum.thenCombine(
                    groups.read(group, read, false),
                    (bytes, reply) -> bytes + (reply instanceof ReadReply.StatisticsAre part ? part.sizeBytes() : 0));
        }
        return sum;
    }
}
