package dev.tepui.storage.pool.protection;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.placement.Groups;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports whether the tenant of a table has reached its storage quota. A question about an outdated size starts another
 * measurement, so idle tenants cost nothing. Thread-safe and non-blocking.
 */
public final class StorageQuotas implements IntPredicate {
    static final long VALID_MILLIS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(StorageQuotas.class);

    private static final class Size {
        private final AtomicLong dueMillis = new AtomicLong(Long.MIN_VALUE);
        private volatile long bytes;
    }

    private final Supplier<Catalogue> catalogue;
    private final IntFunction<Account> accounts;
    private final Groups groups;
    private final LongSupplier nowMillis;
    private final Map<Account, Size> sizes = new ConcurrentHashMap<>();

    public StorageQuotas(
            Supplier<Catalogue> catalogue, IntFunction<Account> accounts, Groups groups, LongSupplier nowMillis) {
        this.catalogue = catalogue;
        this.accounts = accounts;
        this.groups = groups;
        this.nowMillis = nowMillis;
    }

    @Override
    public boolean test(int table) {
        Account account = accounts.apply(table);
        long quota = catalogue.get().tenants().limitsOf(account).bytes();
        if (quota == 0) {
            return false;
        }
        Size size = sizes.computeIfAbsent(account, unknown -> new Size());
        long due = size.dueMillis.get();
        if (nowMillis.getAsLong() >= due && size.dueMillis.compareAndSet(due, Long.MAX_VALUE)) {
            refresh(account, size);
        }
        return size.bytes >= quota;
    }

    private void refresh(Account account, Size size) {
        Catalogue known = catalogue.get();
        sizes.keySet().removeIf(other -> known.tenants().find(other).isEmpty());
        CompletionStage<Long> total = CompletableFuture.completedFuture(0L);
        for (int number :
                known.tablesOf(account).stream().flatMapToInt(Table::numbers).toArray()) {
            total = total.thenCompose(before -> bytes(number).thenApply(bytes -> before + bytes));
        }
        total.whenComplete((bytes, failure) -> {
            if (failure == null) {
                size.bytes = bytes;
            } else {
                LOG.debug("cannot measure a tenant, so its last size applies account={}", account.id(), failure);
            }
            size.dueMillis.set(nowMillis.getAsLong() + VALID_MILLIS);
        });
    }

    private CompletionStage<Long> bytes(int number) {
        CompletionStage<Long> sum = CompletableFuture.completedFuture(0L);
        for (int group = 0; group < groups.count(); group++) {
            sum = sum.thenCombine(
                    groups.read(group, new Read.GetStatistics(number), false),
                    (bytes, reply) -> bytes + (reply instanceof ReadReply.StatisticsAre part ? part.sizeBytes() : 0));
        }
        return sum;
    }
}
