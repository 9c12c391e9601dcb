package dev.tepui.storage.model.table;

import dev.tepui.storage.model.table.TableChange.IndexChange;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.Tag;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import java.util.List;

/** Builds a {@link TableChange} from named parts. A part that is not set leaves the table as it is. */
public final class TableChangeBuilder {
    private BillingMode billingMode;
    private Throughput provisionedThroughput;
    private Throughput onDemandThroughput;
    private Throughput warmThroughput;
    private SimpleSettings simple = SimpleSettings.NONE;
    private List<Tag> tags = List.of();
    private List<String> removedTags = List.of();
    private StreamSpecification stream;
    private List<IndexChange> indexes = List.of();
    private List<AttributeDefinition> attributes = List.of();
    private TimeToLiveSpecification timeToLive;
    private ContinuousBackupsSpecification continuousBackups;
    private PolicyChange policy;
    private ReplicaChange replica;
    private InsightsSetting insights;

    TableChangeBuilder() {}

    TableChangeBuilder(TableChange change) {
        billingMode = change.capacity().billingMode();
        provisionedThroughput = change.capacity().provisionedThroughput();
        onDemandThroughput = change.capacity().onDemandThroughput();
        warmThroughput = change.capacity().warmThroughput();
        tags = change.tags().added();
        removedTags = change.tags().removedKeys();
        simple = change.simple();
        stream = change.stream();
        indexes = change.indexes();
        attributes = change.attributes();
        timeToLive = change.timeToLive();
        continuousBackups = change.continuousBackups();
        policy = change.policy();
        replica = change.replica();
        insights = change.insights();
    }

    public TableChangeBuilder billingMode(BillingMode value) {
        billingMode = value;
        return this;
    }

    public TableChangeBuilder provisionedThroughput(Throughput value) {
        provisionedThroughput = value;
        return this;
    }

    public TableChangeBuilder onDemandThroughput(Throughput value) {
        onDemandThroughput = value;
        return this;
    }

    public TableChangeBuilder warmThroughput(Throughput value) {
        warmThroughput = value;
        return this;
    }

    public TableChangeBuilder simple(SimpleSettings value) {
        simple = value;
        return this;
    }

    public TableChangeBuilder tags(List<Tag> value) {
        tags = value;
        return this;
    }

    public TableChangeBuilder removedTags(List<String> value) {
        removedTags = value;
        return this;
    }

    public TableChangeBuilder stream(StreamSpecification value) {
        stream = value;
        return this;
    }

    public TableChangeBuilder indexes(List<IndexChange> value) {
        indexes = value;
        return this;
    }

    public TableChangeBuilder attributes(List<AttributeDefinition> value) {
        attributes = value;
        return this;
    }

    public TableChangeBuilder timeToLive(TimeToLiveSpecification value) {
        timeToLive = value;
        return this;
    }

    public TableChangeBuilder continuousBackups(ContinuousBackupsSpecification value) {
        continuousBackups = value;
        return this;
    }

    public TableChangeBuilder policy(PolicyChange value) {
        policy = value;
        return this;
    }

    public TableChangeBuilder replica(ReplicaChange value) {
        replica = value;
        return this;
    }

    public TableChangeBuilder insights(InsightsSetting value) {
        insights = value;
        return this;
    }

    public TableChange build() {
        return new TableChange(
                new CapacityChange(billingMode, provisionedThroughput, onDemandThroughput, warmThroughput),
                simple,
                new TagChange(tags, removedTags),
                stream,
                indexes,
                attributes,
                timeToLive,
                continuousBackups,
                policy,
                replica,
                insights);
    }
}
