package dev.tepui.storage.model.table;

import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.Throughput;

/**
 * The part of a {@link TableChange} that concerns the table's billing mode and throughput. A null component, or 0 units
 * within one, keeps the current value.
 *
 * @param provisionedThroughput new capacity units
 * @param onDemandThroughput new maxima; −1 removes a maximum
 * @param warmThroughput new units per second
 */
public record CapacityChange(
        BillingMode billingMode,
        Throughput provisionedThroughput,
        Throughput onDemandThroughput,
        Throughput warmThroughput) {
    /** The table's billing mode after the change. */
    BillingMode modeAfter(TableDefinition present) {
        return billingMode == null ? present.billingMode() : billingMode;
    }

    /** DynamoDB's error message if the throughput is unchanged or contradicts the billing mode; otherwise null. */
    String problem(TableDefinition present) {
        if (modeAfter(present) == BillingMode.PAY_PER_REQUEST) {
            if (provisionedThroughput != null) {
                return TableChange.THROUGHPUT_NOT_ALLOWED;
            }
        } else if (onDemandThroughput != null) {
            return TableChange.notOnDemand(onDemandThroughput, null);
        } else if (provisionedThroughput == null && present.provisionedThroughput() == null) {
            return TableChange.NO_THROUGHPUT;
        } else if (provisionedThroughput != null
                && TableChange.merged(provisionedThroughput, present.provisionedThroughput(), 0)
                        .equals(present.provisionedThroughput())) {
            return TableChange.unchanged(provisionedThroughput, null);
        }
        return null;
    }
}
