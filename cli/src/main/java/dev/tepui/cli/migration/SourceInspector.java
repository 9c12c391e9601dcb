package dev.tepui.cli.migration;

import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.migration.Check.Result;
import dev.tepui.crd.v1alpha1.ContinuousBackups;
import dev.tepui.crd.v1alpha1.MigrationSource;
import dev.tepui.crd.v1alpha1.Tag;
import dev.tepui.crd.v1alpha1.TimeToLive;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.KeysAndAttributes;
import software.amazon.awssdk.services.dynamodb.model.ListTagsOfResourceResponse;
import software.amazon.awssdk.services.dynamodb.model.PointInTimeRecoveryDescription;
import software.amazon.awssdk.services.dynamodb.model.PointInTimeRecoveryStatus;
import software.amazon.awssdk.services.dynamodb.model.Shard;
import software.amazon.awssdk.services.dynamodb.model.ShardIteratorType;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;
import software.amazon.awssdk.services.dynamodb.model.TimeToLiveDescription;
import software.amazon.awssdk.services.dynamodb.model.TimeToLiveStatus;

/**
 * Reads the definition of a source table, and tries each call that a migration needs. It only reads, and each call
 * returns at most one item.
 */
public final class SourceInspector {
    /** A table has at most 50 tags of its own, and a page has at least 10. */
    private static final int TAG_PAGES_MAX = 20;

    private final SourceClients clients;
    private final TableDescription table;
    private final List<Check> checks = new ArrayList<>(List.of(new Check(Result.OK, "dynamodb:DescribeTable", null)));

    private SourceInspector(SourceClients clients, TableDescription table) {
        this.clients = clients;
        this.table = table;
    }

    /** Throws {@link CommandException} if the table cannot be described. Other failures become checks. */
    public static ObservedSource inspect(MigrationSource source, SourceClients clients) {
        TableDescription table;
        try {
            table = clients.tables()
                    .describeTable(request -> request.tableName(source.tableName()))
                    .table();
        } catch (SdkException e) {
            throw new CommandException("Cannot describe the table " + source.tableName() + " at "
                    + SourceClients.endpoint(source) + ". " + reason(e));
        }
        if (table == null) {
            throw new CommandException(SourceClients.endpoint(source) + " is not an endpoint of the DynamoDB API.");
        }
        return new SourceInspector(clients, table).inspect();
    }

    private ObservedSource inspect() {
        checkItemReads();
        if (ObservedSource.hasStream(table)) {
            checkStreamReads();
        }
        return new ObservedSource(
                table,
                setting("DescribeTimeToLive", "timeToLive", this::timeToLive),
                setting("DescribeContinuousBackups", "continuousBackups", this::continuousBackups),
                setting("ListTagsOfResource", "tags", this::tags),
                List.copyOf(checks));
    }

    private void checkItemReads() {
        required(
                "Scan",
                () -> clients.tables()
                        .scan(request -> request.tableName(table.tableName())
                                .consistentRead(true)
                                .limit(1)));
        KeysAndAttributes keys = KeysAndAttributes.builder()
                .keys(List.of(anyKey()))
                .consistentRead(true)
                .build();
        required(
                "BatchGetItem",
                () -> clients.tables().batchGetItem(request -> request.requestItems(Map.of(table.tableName(), keys))));
    }

    private Map<String, AttributeValue> anyKey() {
        Map<String, AttributeValue> key = new HashMap<>();
        for (AttributeDefinition attribute : table.attributeDefinitions()) {
            if (table.keySchema().stream().anyMatch(part -> part.attributeName().equals(attribute.attributeName()))) {
                key.put(
                        attribute.attributeName(),
                        switch (attribute.attributeType()) {
                            case N -> AttributeValue.fromN("0");
                            case B -> AttributeValue.fromB(SdkBytes.fromUtf8String("0"));
                            default -> AttributeValue.fromS("0");
                        });
            }
        }
        return key;
    }

    private void checkStreamReads() {
        String arn = table.latestStreamArn();
        Optional<String> iterator = required(
                        "DescribeStream",
                        () -> clients.streams()
                                .describeStream(request -> request.streamArn(arn))
                                .streamDescription()
                                .shards())
                .filter(shards -> !shards.isEmpty())
                .map(List::getLast)
                .map(Shard::shardId)
                .flatMap(shard -> required(
                        "GetShardIterator",
                        () -> clients.streams()
                                .getShardIterator(request -> request.streamArn(arn)
                                        .shardId(shard)
                                        .shardIteratorType(ShardIteratorType.TRIM_HORIZON))
                                .shardIterator()));
        if (iterator.isPresent()) {
            required(
                    "GetRecords",
                    () -> clients.streams()
                            .getRecords(request ->
                                    request.shardIterator(iterator.get()).limit(1)));
        } else {
            checks.add(new Check(Result.WARNING, "dynamodb:GetRecords", "Not checked, because no shard was opened."));
        }
    }

    private TimeToLive timeToLive() {
        TimeToLiveDescription found = clients.tables()
                .describeTimeToLive(request -> request.tableName(table.tableName()))
                .timeToLiveDescription();
        TimeToLiveStatus status = found.timeToLiveStatus();
        return status == TimeToLiveStatus.ENABLED || status == TimeToLiveStatus.ENABLING
                ? new TimeToLive(found.attributeName(), true)
                : null;
    }

    private ContinuousBackups continuousBackups() {
        PointInTimeRecoveryDescription found = clients.tables()
                .describeContinuousBackups(request -> request.tableName(table.tableName()))
                .continuousBackupsDescription()
                .pointInTimeRecoveryDescription();
        return found != null && found.pointInTimeRecoveryStatus() == PointInTimeRecoveryStatus.ENABLED
                ? new ContinuousBackups(true, found.recoveryPeriodInDays())
                : null;
    }

    /** Omits the tags that AWS reserves, such as those of CloudFormation. */
    private List<Tag> tags() {
        List<Tag> tags = new ArrayList<>();
        String next = null;
        for (int pages = 0; pages == 0 || next != null && pages < TAG_PAGES_MAX; pages++) {
            String token = next;
            ListTagsOfResourceResponse page = clients.tables()
                    .listTagsOfResource(
                            request -> request.resourceArn(table.tableArn()).nextToken(token));
            page.tags().stream()
                    .filter(tag -> !tag.key().startsWith("aws:"))
                    .forEach(tag -> tags.add(new Tag(tag.key(), tag.value())));
            next = page.nextToken();
        }
        return tags.isEmpty() ? null : tags;
    }

    private <T> Optional<T> required(String action, Supplier<T> call) {
        return attempt(action, Result.FAILED, "", call);
    }

    /** Only the plan makes these calls, so the migration can run without them. */
    private <T> T setting(String action, String field, Supplier<T> call) {
        return attempt(action, Result.WARNING, "The manifest lacks spec." + field + ". ", call)
                .orElse(null);
    }

    private <T> Optional<T> attempt(String action, Result onFailure, String consequence, Supplier<T> call) {
        try {
            T value = call.get();
            checks.add(new Check(Result.OK, "dynamodb:" + action, null));
            return Optional.ofNullable(value);
        } catch (SdkException e) {
            checks.add(new Check(onFailure, "dynamodb:" + action, consequence + reason(e)));
            return Optional.empty();
        }
    }

    private static String reason(SdkException failure) {
        if (failure instanceof AwsServiceException response && response.awsErrorDetails() != null) {
            return response.awsErrorDetails().errorCode() == null
                    ? "The endpoint responded with status " + response.statusCode() + "."
                    : response.awsErrorDetails().errorCode() + ": "
                            + response.awsErrorDetails().errorMessage();
        }
        return failure.rawMessage();
    }
}
