package dev.tepui.storage.model.command;

import dev.tepui.storage.model.table.IndexDefinition;
import dev.tepui.storage.model.table.SimpleSettings;
import dev.tepui.storage.model.table.StreamSpecification;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Tag;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.TimeToLiveSpecification;
import java.util.List;

/** A table change with every part that the first version of its encoding has. */
final class TableChangeExample {
    private TableChangeExample() {}

    static TableChange creating(IndexDefinition index) {
        return TableChange.builder()
                .billingMode(BillingMode.PAY_PER_REQUEST)
                .provisionedThroughput(new Throughput(7, 8))
                .onDemandThroughput(new Throughput(-1, 0))
                .warmThroughput(new Throughput(0, 9_000))
                .simple(SimpleSettings.NONE.withTableClass("STANDARD").withDeletionProtection(false))
                .tags(List.of(new Tag("team", "")))
                .removedTags(List.of("stage"))
                .stream(StreamSpecification.DISABLED)
                .indexes(List.of(
                        new IndexChange.Create(index),
                        new IndexChange.Update("byTotal", new Throughput(1, 2), null, new Throughput(0, 3)),
                        new IndexChange.Delete("byState")))
                .attributes(List.of(new AttributeDefinition("city", KeyType.S)))
                .timeToLive(new TimeToLiveSpecification("expires", false))
                .build();
    }
}
