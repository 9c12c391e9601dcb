package dev.tepui.storage.api.operation.table;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.Operation;
import dev.tepui.storage.model.catalogue.Tenant;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.wire.json.JsonOutput;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * DescribeLimits: returns the pool's quotas. An unset quota is reported as that of a new AWS account, and is not
 * enforced.
 */
public final class DescribeLimits implements Operation {
    /** Source: DynamoDB's default quotas, which clients may rely on. */
    private static final long ACCOUNT_UNITS = 80_000;

    private static final long TABLE_UNITS = 40_000;

    private final Supplier<Quotas> quotas;

    /** {@code quotas} supplies the pool's current quotas. */
    public DescribeLimits(Supplier<Quotas> quotas) {
        this.quotas = quotas;
    }

    @Override
    public CompletionStage<ResponseBody> handle(Call call) {
        Quotas pool = quotas.get();
        Tenant.Limits own = call.scope().tenants().limitsOf(call.account());
        Quotas now = new Quotas(
                pool.tableReads(),
                pool.tableWrites(),
                own.reads() > 0 ? own.reads() : pool.poolReads(),
                own.writes() > 0 ? own.writes() : pool.poolWrites());
        return CompletableFuture.completedFuture(out -> {
            out.beginObject();
            for (Units units : Units.values()) {
                write(out, "AccountMax", units, ofAccount(now, units));
            }
            for (Units units : Units.values()) {
                write(out, "TableMax", units, ofTable(now, units));
            }
            out.endObject();
        });
    }

    private static void write(JsonOutput out, String limit, Units of, long units) {
        out.member(limit + of.displayName() + "CapacityUnits", units);
    }

    /** Never less than the quota of a table. */
    private static long ofAccount(Quotas quotas, Units units) {
        return quotas.ofPool(units) > 0 ? quotas.ofPool(units) : Math.max(ACCOUNT_UNITS, quotas.ofTable(units));
    }

    private static long ofTable(Quotas quotas, Units units) {
        return Math.min(quotas.ofTable(units) > 0 ? quotas.ofTable(units) : TABLE_UNITS, ofAccount(quotas, units));
    }
}
