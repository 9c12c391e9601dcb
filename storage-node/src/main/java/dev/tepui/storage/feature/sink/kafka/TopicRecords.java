package dev.tepui.storage.feature.sink.kafka;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.table.SinkTarget.Kafka;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.SequenceNumber;
import dev.tepui.storage.wire.json.StreamRecordJson;
import java.util.List;

/**
 * Converts changes to Kafka records. Immutable and pure.
 *
 * <p>The key of a record is the item's primary key as plain JSON, in every format. Kafka partitions and compacts by
 * these bytes, so they must never change.
 */
final class TopicRecords {
    private final String table;
    private final Kafka target;
    private final ViewType viewType;
    private final String region;
    private final StreamRecordJson streamRecords;

    TopicRecords(Table table, Kafka target, ViewType viewType, String region) {
        this.table = table.localName();
        this.target = target;
        this.viewType = viewType;
        this.region = region;
        this.streamRecords = new StreamRecordJson(table, viewType, region);
    }

    /** Returns the record of a change in a group, followed by a tombstone if the item was deleted. */
    List<TopicRecord> of(int group, Change change, long nowMillis) {
        JsonText value = new JsonText();
        if (target.format() == Kafka.Format.DEBEZIUM) {
            writeEnvelope(value, group, change, nowMillis);
        } else {
            streamRecords.write(value, group, change);
        }
        TopicRecord record = new TopicRecord(key(change), new Bytes(value.toBytes()));
        return change.kind() == Change.Kind.REMOVE ? List.of(record, tombstone(change)) : List.of(record);
    }

    /** Returns the record that makes compaction remove the item's key. */
    TopicRecord tombstone(Change change) {
        return new TopicRecord(key(change), null);
    }

    /** Returns the record for the dead-letter topic. It has no images, because they may be why the change failed. */
    TopicRecord deadLetter(int group, Change change, String reason) {
        JsonText value = new JsonText().beginObject();
        value.member("table", table)
                .member("topic", target.topic())
                .member("eventID", streamRecords.id(group, change))
                .member("eventName", change.kind().name())
                .name("keys")
                .item(streamRecords.key(change))
                .member("sequenceNumber", SequenceNumber.of(change.position()))
                .member("reason", reason)
                .endObject();
        return new TopicRecord(key(change), new Bytes(value.toBytes()));
    }

    private Bytes key(Change change) {
        JsonText key = new JsonText();
        PlainJson.write(key, streamRecords.key(change));
        return new Bytes(key.toBytes());
    }

    private void writeEnvelope(JsonText out, int group, Change change, long nowMillis) {
        boolean isDelete = change.kind() == Change.Kind.REMOVE;
        out.beginObject();
        writeImage(
                out.name("before"),
                change,
                viewType.hasOldImage() ? change.oldItem() : null,
                change.kind() != Change.Kind.INSERT);
        writeImage(out.name("after"), change, viewType.hasNewImage() ? change.newItem() : null, !isDelete);
        out.name("source")
                .beginObject()
                .member("connector", "tepui")
                .member("ts_ms", change.atMillis())
                // Debezium's field is a string, because it has further values.
                .member("snapshot", Boolean.toString(change.cause() == Change.Cause.BACKFILL))
                .member("region", region)
                .member("table", table)
                .member("sequence", SequenceNumber.of(change.position()))
                .member("event_id", streamRecords.id(group, change))
                .member("expired", change.cause() == Change.Cause.EXPIRY)
                .endObject();
        out.member("op", operation(change)).member("ts_ms", nowMillis).endObject();
    }

    /** Consumers require {@code before} for a delete and {@code after} otherwise, so the key replaces that image. */
    private void writeImage(JsonText out, Change change, Bytes imageOrNull, boolean isRequired) {
        if (imageOrNull != null) {
            PlainJson.write(out, ItemCodec.decode(imageOrNull.array()).attributes());
        } else if (isRequired) {
            PlainJson.write(out, streamRecords.key(change));
        } else {
            out.nil();
        }
    }

    private static String operation(Change change) {
        return switch (change.kind()) {
            case INSERT -> change.cause() == Change.Cause.BACKFILL ? "r" : "c";
            case MODIFY -> "u";
            case REMOVE -> "d";
        };
    }
}
