package dev.tepui.storage.wire.json;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.Table;
import java.util.Map;
import java.util.UUID;

/** Writes item changes as DynamoDB Streams records. Immutable and pure. */
public final class StreamRecordJson {
    private final Table table;
    private final ViewType viewType;
    private final String region;
    private final KeyCodec codec;

    /** @param viewType the images that records include, if the changes have them */
    public StreamRecordJson(Table table, ViewType viewType, String region) {
        this.table = table;
        this.viewType = viewType;
        this.region = region;
        this.codec = KeyCodec.of(table);
    }

    /** The attributes of the key of a change's item: the partition key, then the sort key if there is one. */
    public Map<String, AttributeValue> key(Change change) {
        return codec.decode(new KeyCodec.Key(change.hash(), change.key()).position());
    }

    /** Writes the record of a change in a group, as a value. */
    public void write(JsonOutput out, int group, Change change) {
        writeCommonMembers(out.beginObject(), group, change);
        if (change.cause() == Change.Cause.EXPIRY) {
            out.name("userIdentity")
                    .beginObject()
                    .member("PrincipalId", "dynamodb.amazonaws.com")
                    .member("Type", "Service")
                    .endObject();
        }
        out.endObject();
    }

    /** Writes the members that GetRecords and Lambda events have in common, into an open object. */
    public void writeCommonMembers(JsonOutput out, int group, Change change) {
        Map<String, AttributeValue> key = key(change);
        Bytes newImage = viewType.hasNewImage() ? change.newItem() : null;
        Bytes oldImage = viewType.hasOldImage() ? change.oldItem() : null;
        out.member("awsRegion", region)
                .name("dynamodb")
                .beginObject()
                // Whole seconds, as in DynamoDB.
                .member("ApproximateCreationDateTime", change.atMillis() / 1000);
        out.name("Keys").item(key);
        if (newImage != null) {
            out.name("NewImage").item(newImage);
        }
        if (oldImage != null) {
            out.name("OldImage").item(oldImage);
        }
        out.member("SequenceNumber", SequenceNumber.of(change.position()))
                .member("SizeBytes", sizeBytes(key) + sizeBytes(newImage) + sizeBytes(oldImage))
                .member("StreamViewType", viewType.name())
                .endObject()
                .member("eventID", id(group, change))
                .member("eventName", change.kind().name())
                .member("eventSource", "aws:dynamodb")
                .member("eventVersion", "1.1");
    }

    private static long sizeBytes(Map<String, AttributeValue> key) {
        return ItemCodec.sizeBytes(ItemCodec.encode(new Item(key)));
    }

    private static long sizeBytes(Bytes itemOrNull) {
        return itemOrNull == null ? 0 : ItemCodec.sizeBytes(itemOrNull.array());
    }

    /** Returns the event ID, which is unique to a change and stable across reads. */
    public String id(int group, Change change) {
        byte[] place = new BinaryWriter(64)
                .putString(table.id())
                .putInt(group)
                .putLong(change.position().index())
                .putInt(change.position().ordinal())
                .toByteArray();
        return UUID.nameUUIDFromBytes(place).toString().replace("-", "");
    }
}
