package dev.tepui.storage.feature.sink.lambda;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.identity.ResourceArns;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableStream;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.StreamRecordJson;
import java.util.List;

/**
 * Writes changes as Lambda's event source mapping for DynamoDB passes them to a handler. Immutable and pure.
 *
 * <p>A sink needs no DynamoDB stream, so the label in {@code eventSourceARN} is the table's creation time. Handlers
 * take the table's name from that ARN.
 */
public final class LambdaRecords {
    private final StreamRecordJson records;
    private final String sourceArn;

    /** @param viewType the images that records include, if the changes have them */
    public LambdaRecords(Table table, ViewType viewType, String region) {
        records = new StreamRecordJson(table, viewType, region);
        sourceArn =
                ResourceArns.ofTable(region, table.name()) + "/stream/" + TableStream.labelAt(table.createdAtMillis());
    }

    /** Returns the record of a change in a group as UTF-8 JSON. Filter criteria are matched against this form. */
    public byte[] record(int group, Change change) {
        JsonText out = new JsonText();
        write(out, group, change);
        return out.toBytes();
    }

    /** Returns the event {@code {"Records":[…]}} as UTF-8 JSON. */
    public byte[] event(int group, List<Change> changes) {
        JsonText out = new JsonText().beginObject().name("Records").beginArray();
        changes.forEach(change -> write(out, group, change));
        return out.endArray().endObject().toBytes();
    }

    private void write(JsonText out, int group, Change change) {
        records.writeCommonMembers(out.beginObject(), group, change);
        out.member("eventSourceARN", sourceArn);
        if (change.cause() == Change.Cause.EXPIRY) {
            // GetRecords capitalizes these two names, and Lambda does not.
            out.name("userIdentity")
                    .beginObject()
                    .member("principalId", "dynamodb.amazonaws.com")
                    .member("type", "Service")
                    .endObject();
        }
        out.endObject();
    }
}
