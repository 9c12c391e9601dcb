package dev.tepui.storage.feature.sink.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LambdaRecordsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, AttributeValue> ITEM = Map.of("pk", new AttributeValue.S("a"));
    private static final Bytes IMAGE = new Bytes(ItemCodec.encode(new Item(ITEM)));
    static final Table ORDERS = new Table(
            3,
            "b5a3c9d2-4e0c-4a9b-9f54-1a2b3c4d5e6f",
            new TableDefinition(
                    "orders",
                    List.of(new AttributeDefinition("pk", KeyType.S)),
                    List.of(new KeyElement("pk", Role.HASH)),
                    List.of(),
                    List.of(),
                    BillingMode.PAY_PER_REQUEST,
                    null,
                    Options.NONE),
            Table.Status.ACTIVE,
            null,
            1_764_000_000_125L);

    private final LambdaRecords records = new LambdaRecords(ORDERS, ViewType.NEW_AND_OLD_IMAGES, "eu-test-1");

    @Test
    void shouldWriteAnExpiredItemWithLambdasMemberNames() throws IOException {
        JsonNode record = JSON.readTree(records.record(1, change(Change.Kind.REMOVE, Change.Cause.EXPIRY)));

        assertThat(record).isEqualTo(JSON.readTree("""
                {"awsRegion": "eu-test-1", "eventID": %s, "eventName": "REMOVE", "eventSource": "aws:dynamodb",
                 "eventVersion": "1.1", "eventSourceARN":
                    "arn:aws:dynamodb:eu-test-1:000000000000:table/orders/stream/2025-11-24T16:00:00.125",
                 "dynamodb": {"ApproximateCreationDateTime": 1764000100, "Keys": {"pk": {"S": "a"}},
                              "OldImage": {"pk": {"S": "a"}}, "SequenceNumber": "100000000000000000070000000000",
                              "SizeBytes": 6, "StreamViewType": "NEW_AND_OLD_IMAGES"},
                 "userIdentity": {"type": "Service", "principalId": "dynamodb.amazonaws.com"}}
                """.formatted(record.get("eventID"))));
    }

    @Test
    void shouldWriteAnItemOfTheSnapshotLikeAnInsert() throws IOException {
        Change insert = change(Change.Kind.INSERT, Change.Cause.CLIENT);
        Change existing = change(Change.Kind.INSERT, Change.Cause.BACKFILL);

        JsonNode event = JSON.readTree(records.event(1, List.of(existing, insert)));

        JsonNode expected = JSON.readTree(records.record(1, insert));
        assertThat(event.get("Records")).containsExactly(expected, expected);
        assertThat(expected.has("userIdentity")).isFalse();
    }

    private static Change change(Change.Kind kind, Change.Cause cause) {
        KeyCodec.Key key = KeyCodec.of(ORDERS).encode(ITEM);
        boolean exists = kind != Change.Kind.REMOVE;
        return new Change(
                new Position(7, 0),
                1_764_000_100_999L,
                kind,
                cause,
                key.hash(),
                key.bytes(),
                exists ? null : IMAGE,
                exists ? IMAGE : null,
                0);
    }
}
