package dev.tepui.storage.pool.request.insights;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.InsightsSetting;
import dev.tepui.storage.model.table.InsightsSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;

/** A table with a string partition key and a numeric sort key, and keys for it. */
final class InsightsTables {
    private InsightsTables() {}

    static Table table(boolean enabled) {
        TableDefinition plain = new TableDefinition(
                "orders",
                List.of(new AttributeDefinition("customer", KeyType.S), new AttributeDefinition("at", KeyType.N)),
                List.of(new KeyElement("customer", Role.HASH), new KeyElement("at", Role.RANGE)),
                List.of(),
                List.of(),
                BillingMode.PAY_PER_REQUEST,
                null,
                Options.NONE);
        TableDefinition definition = InsightsSettings.replace(plain, List.of(new InsightsSetting(null, enabled, null)))
                .ofExisting();
        return new Table(7, "id", definition, Table.Status.ACTIVE, null, 0);
    }

    static Catalogue catalogue(Table table) {
        return new Catalogue(1, new TreeMap<>(Map.of(table.name(), table)));
    }

    static Bytes key(KeyCodec codec, String customer, long at) {
        return codec.encode(Map.of(
                        "customer", new AttributeValue.S(customer),
                        "at", new AttributeValue.N(BigDecimal.valueOf(at))))
                .bytes();
    }

    /** Returns a generator of ranks from 0, in which the probability of rank r is proportional to 1 / (r + 1)^skew. */
    static IntSupplier zipf(int ranks, double skew, RandomGenerator random) {
        double[] sums = new double[ranks];
        double sum = 0;
        for (int rank = 0; rank < ranks; rank++) {
            sum += Math.pow(rank + 1, -skew);
            sums[rank] = sum;
        }
        return () -> {
            int found = Arrays.binarySearch(sums, random.nextDouble(sums[ranks - 1]));
            return found < 0 ? -found - 1 : found;
        };
    }
}
