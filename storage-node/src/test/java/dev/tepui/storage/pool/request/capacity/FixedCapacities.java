package dev.tepui.storage.pool.request.capacity;

import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.pool.request.capacity.TableCapacity.Limit;
import dev.tepui.storage.pool.request.capacity.TableCapacity.Throttled;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Capacities that a test sets. They never refill, and anything without a budget is unlimited. */
public final class FixedCapacities implements TableCapacities {
    /** The retry delay returned for throttled requests. */
    public static final long RETRY_AFTER_MILLIS = 1_500;

    private record Budget(Limit limit, double left) {}

    private final Map<ScalableDimension, Budget> budgets = new ConcurrentHashMap<>();

    /** Sets the units and the kind of limit for a table or one of its indexes. */
    public FixedCapacities set(ScalableDimension of, Limit limit, double units) {
        budgets.put(of, new Budget(limit, units));
        return this;
    }

    /** Returns the balance, which is negative if it is overdrawn. */
    public double left(ScalableDimension of) {
        return budgets.get(of).left();
    }

    @Override
    public TableCapacity of(Table table) {
        return budgets.keySet().stream().anyMatch(budget -> budget.table().equals(table.name()))
                ? new OfTable(table.name())
                : TableCapacity.UNLIMITED;
    }

    private final class OfTable implements TableCapacity {
        private final String name;

        OfTable(String name) {
            this.name = name;
        }

        @Override
        public Throttled throttled(String indexOrNull, Units units) {
            Budget budget = budgets.get(new ScalableDimension(name, indexOrNull, units));
            return budget == null || budget.left() > 0 ? null : new Throttled(budget.limit(), RETRY_AFTER_MILLIS);
        }

        @Override
        public boolean hasRoom(String indexOrNull, Units units) {
            return throttled(indexOrNull, units) == null;
        }

        @Override
        public void take(String indexOrNull, Units units, double amount) {
            budgets.computeIfPresent(
                    new ScalableDimension(name, indexOrNull, units),
                    (of, budget) -> new Budget(budget.limit(), budget.left() - amount));
        }
    }
}
