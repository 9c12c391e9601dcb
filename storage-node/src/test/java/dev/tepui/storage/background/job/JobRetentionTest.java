package dev.tepui.storage.background.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.TableLineage;
import dev.tepui.storage.model.catalogue.Takeover;
import dev.tepui.storage.model.pool.PoolVersion;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class JobRetentionTest {
    private static final Table ORDERS = new Table(
            1,
            "restored",
            new TableDefinition(
                    "orders",
                    List.of(new AttributeDefinition("pk", KeyType.S)),
                    List.of(new KeyElement("pk", TableDefinition.Role.HASH)),
                    List.of(),
                    List.of(),
                    TableDefinition.BillingMode.PAY_PER_REQUEST,
                    null,
                    TableDefinition.Options.NONE),
            Table.Status.ACTIVE,
            null,
            0);
    private static final Job RESTORE = new Job(
            ORDERS.id(),
            new Job.Restore(ORDERS.number(), null, 0, "arn", null, 0),
            0,
            Collections.emptySortedSet(),
            Job.Status.COMPLETED,
            0,
            0,
            Job.Counts.NONE,
            null);

    @Test
    void shouldKeepARestoreUntilTheEndOfItsHoldIsStored() {
        Takeover held = Takeover.NONE.found(List.of(), List.of(new TableLineage("orders", List.of("lost"), List.of())));
        assertThat(JobRetention.isExpired(RESTORE, catalogue(held), 0)).isFalse();

        Takeover ended = held.following(catalogue(held));

        assertThat(ended.held()).isEmpty();
        assertThat(JobRetention.isExpired(RESTORE, catalogue(ended), 0)).isTrue();
    }

    private static Catalogue catalogue(Takeover takeover) {
        return new Catalogue(1, new TreeMap<>(Map.of("orders", ORDERS)))
                .withJobs(new TreeMap<>(Map.of(RESTORE.id(), RESTORE)))
                .withPoolVersion(PoolVersion.NEWEST)
                .withTakeover(takeover);
    }
}
