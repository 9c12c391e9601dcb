package dev.tepui.storage.feature.sink.consumer;

import dev.tepui.admin.text.Printable;
import dev.tepui.storage.feature.sink.destination.SendOutcome;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.identity.ResourceArns;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Numbers;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.SequenceNumber;
import dev.tepui.storage.wire.json.StreamRecordJson;
import io.cloudevents.CloudEvent;
import io.cloudevents.core.builder.CloudEventBuilder;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Map;

/**
 * Converts changes to CloudEvents whose data is the stream record, as GetRecords returns it. Immutable. Pure.
 *
 * <p>{@code subject} is the item's key as DynamoDB JSON, and {@code partitionkey} is the value of its partition key.
 * {@code sequence} increases with each change of an item. These names follow the documented CloudEvents extensions.
 * {@code tepuioriginregion} is the region that wrote the change; {@code tepuireplicated} is true if it was replicated
 * from another region. Only the items of an initial snapshot have {@code tepuisnapshot}.
 */
final class ChangeEvents {
    private static final String TYPE = "dev.tepui.dynamodb.";
    private static final String JSON = "application/json";

    private final StreamRecordJson records;
    private final URI source;
    private final String region;

    ChangeEvents(Table table, ViewType viewType, String region) {
        this.region = region;
        records = new StreamRecordJson(table, viewType, region);
        source = URI.create(ResourceArns.ofTable(region, table.name()));
    }

    /** Returns the event for a change in a group. Deterministic. */
    CloudEvent of(int group, Change change) {
        return builder(group, change).build();
    }

    /** Returns the event for a dead-letter target, which also names the failed destination and the reason. */
    CloudEvent deadLetter(int group, Change change, SendOutcome.Failed reason, String destination) {
        CloudEventBuilder event = builder(group, change)
                .withExtension("tepuierrordest", Printable.of(destination))
                .withExtension("tepuierrorreason", Printable.of(reason.reason()));
        if (reason.status() != SendOutcome.NO_STATUS) {
            event.withExtension("tepuierrorcode", reason.status());
        }
        return event.build();
    }

    private CloudEventBuilder builder(int group, Change change) {
        JsonText record = new JsonText();
        records.write(record, group, change);
        Map<String, AttributeValue> key = records.key(change);
        JsonText subject = new JsonText();
        subject.item(key);
        boolean isReplicated = change.cause() == Change.Cause.REPLICATION;
        String origin = isReplicated ? change.origin() : region;
        CloudEventBuilder event = CloudEventBuilder.v1()
                .withId(records.id(group, change))
                .withSource(source)
                .withType(TYPE + change.kind().name())
                .withSubject(Printable.of(new String(subject.toBytes(), StandardCharsets.UTF_8)))
                .withTime(Instant.ofEpochMilli(change.atMillis()).atOffset(ZoneOffset.UTC))
                .withExtension(
                        "partitionkey",
                        Printable.of(text(key.values().iterator().next())))
                .withExtension("sequence", SequenceNumber.of(change.position()))
                .withExtension("tepuireplicated", isReplicated)
                .withData(JSON, record.toBytes());
        if (change.cause() == Change.Cause.BACKFILL) {
            event.withExtension("tepuisnapshot", true);
        }
        return origin == null ? event : event.withExtension("tepuioriginregion", Printable.of(origin));
    }

    private static String text(AttributeValue value) {
        return switch (value) {
            case AttributeValue.S(String text) -> text;
            case AttributeValue.N(BigDecimal number) -> Numbers.text(number);
            case AttributeValue.B(var bytes) -> Base64.getEncoder().encodeToString(bytes.array());
            default -> throw new IllegalArgumentException("invalid type for a key attribute: " + value.typeName());
        };
    }
}
