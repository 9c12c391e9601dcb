package dev.tepui.storage.pool.request.protection;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.identity.Account;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Decides whether a write exceeds the storage quota of its tenant. A write waits for a measurement only if an outdated
 * size would reject it. Thread-safe and non-blocking.
 *
 * <p>The verification of a backup has a second quota of the same size, so that it never rejects an application's
 * writes. A client's write to such a table counts against both, so that the second quota holds only restored data.
 */
public final class StorageQuotas {
    /** The most that one write can add: the largest item, and both of its images in a stream. */
    private static final long WRITE_MAX_BYTES = 3 * 400 * 1024;

    /** The age at which the size is measured again if the writes since then could have reached the quota. */
    private static final long NEARLY_FULL_MILLIS = 100;

    /** The writes that this member has admitted since it first saw a size. */
    private record Admitted(TenantSizes.Size since, AtomicLong writes) {}

    private final Supplier<Catalogue> catalogue;
    private final IntFunction<Account> accounts;
    private final TenantSizes sizes;
    private final Map<Account, Admitted> admitted = new ConcurrentHashMap<>();

    public StorageQuotas(Supplier<Catalogue> catalogue, IntFunction<Account> accounts, TenantSizes sizes) {
        this.catalogue = catalogue;
        this.accounts = accounts;
        this.sizes = sizes;
    }

    /**
     * Whether a write to a table must be rejected; null if it is admitted at once.
     *
     * @param isRestore whether the write loads the items of a backup
     */
    CompletionStage<Boolean> isExceeded(int table, boolean isRestore) {
        Account account = accounts.apply(table);
        long quota = catalogue.get().tenants().limitsOf(account).bytes();
        if (quota == 0) {
            return null;
        }
        TenantSizes.Size last = sizes.last(account);
        long room = quota - charged(last, account, table, isRestore);
        if (room <= 0) {
            return sizes.recent(account).thenApply(size -> charged(size, account, table, isRestore) >= quota);
        }
        long writes = admitted.compute(
                        account,
                        (same, before) -> before != null && before.since() == last
                                ? before
                                : new Admitted(last, new AtomicLong()))
                .writes()
                .incrementAndGet();
        sizes.within(account, writes * WRITE_MAX_BYTES >= room ? NEARLY_FULL_MILLIS : TenantSizes.VALID_MILLIS);
        return null;
    }

    private long charged(TenantSizes.Size size, Account account, int table, boolean isRestore) {
        boolean isVerification = (size.verificationBytes() > 0 || isRestore)
                && catalogue.get().tablesOf(account).stream()
                        .anyMatch(other -> other.number() == table && TenantSizes.isVerification(other));
        if (!isVerification) {
            return size.bytes();
        }
        return isRestore ? size.verificationBytes() : size.bytes() + size.verificationBytes();
    }
}
