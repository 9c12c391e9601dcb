package dev.tepui.storage.feature.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.api.stream.ShardIterator;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.wire.json.SequenceNumber;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests AT_TIMESTAMP through the API. */
class GetShardIteratorTest {
    private static final int ITEMS = 24;

    private final TestServer server = new TestServer();
    private final InMemoryPool pool = server.pool();
    private final List<Long> seconds = new ArrayList<>(List.of(0L));
    private String arn;

    @BeforeEach
    void createStream() {
        ok(
                "CreateTable",
                "{'TableName':'orders','BillingMode':'PAY_PER_REQUEST',"
                        + "'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'S'}],"
                        + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],"
                        + "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}}");
        arn = ok("DescribeTable", "{'TableName':'orders'}")
                .getJsonObject("Table")
                .getString("LatestStreamArn");
        writeAndAdvanceClock();
        writeAndAdvanceClock();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void shouldMatchAFullReadAfterSplitsTrimmingAndDisabling() {
        assertEveryShardAndTime();
        Runnable reportSplit = pool.split(1, 32_000);
        writeAndAdvanceClock();
        assertEveryShardAndTime();
        reportSplit.run();
        writeAndAdvanceClock();
        assertEveryShardAndTime();
        trimFirstRecord();
        assertEveryShardAndTime();
        ok("UpdateTable", "{'TableName':'orders','StreamSpecification':{'StreamEnabled':false}}");
        writeAndAdvanceClock();
        assertEveryShardAndTime();

        for (String shard : shards()) {
            assertThat(page(at(shard, seconds.getLast())).getString("NextShardIterator"))
                    .isNull();
        }
    }

    @Test
    void shouldWaitForTheNextRecordAfterTheLastOne() {
        List<String> iterators = shards().stream()
                .map(shard -> at(shard, pool.nowMillis() / 1_000))
                .toList();

        writeAndAdvanceClock();

        assertThat(iterators.stream().flatMap(iterator -> records(iterator).stream()))
                .hasSize(ITEMS);
    }

    @Test
    void shouldContinueAnUnfinishedSearchInGetRecords() {
        String shard = shards().getFirst();
        String unfinished = unfinished(seconds.getLast(), Position.endOf(pool.appliedIndex(0)));
        trimFirstRecord();

        assertThat(records(unfinished)).isNotEmpty().isEqualTo(records(at(shard, seconds.getLast())));
    }

    @Test
    void shouldKeepSearchingWhileTheReplicaLags() {
        long second = pool.nowMillis() / 1_000;
        JsonObject page = page(unfinished(second, Position.endOf(1_000_000)));
        assertThat(page.getJsonArray("Records")).isEmpty();
        String next = page.getString("NextShardIterator");
        assertThat(ShardIterator.read(next).target()).isNotNull();

        writeAndAdvanceClock();

        assertThat(records(next)).isNotEmpty().isEqualTo(records(at(shards().getFirst(), second)));
    }

    @Test
    void shouldReportTrimmedRecordsThatAnUnfinishedSearchWanted() {
        String unfinished = unfinished(0, Position.endOf(pool.appliedIndex(0)));
        trimFirstRecord();

        assertThat(server.call(
                                "GetRecords",
                                JsonObject.of("ShardIterator", unfinished).encode())
                        .body())
                .contains("TrimmedDataAccessException");
    }

    private void assertEveryShardAndTime() {
        for (String shard : shards()) {
            List<JsonObject> all = records(iterator(shard, "'TRIM_HORIZON'"));
            for (long second : seconds) {
                for (double time : List.of((double) second, second + 0.001)) {
                    assertThat(records(at(shard, time)))
                            .as("%s at %f", shard, time)
                            .isEqualTo(all.stream()
                                    .dropWhile(record -> record.getLong("ApproximateCreationDateTime") < time)
                                    .toList());
                }
            }
        }
    }

    /** An iterator of the first shard whose search has not made any progress. */
    private String unfinished(long second, Position until) {
        ShardIterator oldest = ShardIterator.read(iterator(shards().getFirst(), "'TRIM_HORIZON'"));
        return oldest.searching(oldest.after(), new ShardIterator.Target(second * 1_000, until))
                .text();
    }

    private void trimFirstRecord() {
        JsonObject first =
                records(iterator(shards().getFirst(), "'TRIM_HORIZON'")).getFirst();
        Position position = SequenceNumber.parse(first.getString("SequenceNumber"));
        pool.write(0, new Command.TrimChanges(pool.current().get("orders").number(), position));
    }

    private void writeAndAdvanceClock() {
        seconds.add(pool.nowMillis() / 1_000);
        for (int i = 0; i < ITEMS; i++) {
            ok("PutItem", "{'TableName':'orders','Item':{'id':{'S':'a" + i + "'},'n':{'N':'" + seconds.size() + "'}}}");
        }
        // Each table change advances the simulated clock by a minute.
        ok(
                "TagResource",
                "{'ResourceArn':'arn:aws:dynamodb:us-east-1:000000000000:table/orders','Tags':[{'Key':'t','Value':'"
                        + seconds.size() + "'}]}");
    }

    private List<String> shards() {
        return ok("DescribeStream", "{'StreamArn':'" + arn + "'}")
                .getJsonObject("StreamDescription")
                .getJsonArray("Shards")
                .stream()
                .map(shard -> ((JsonObject) shard).getString("ShardId"))
                .toList();
    }

    private String at(String shard, double time) {
        return iterator(shard, "'AT_TIMESTAMP','Timestamp':" + time);
    }

    private String iterator(String shard, String type) {
        return ok(
                        "GetShardIterator",
                        "{'StreamArn':'" + arn + "','ShardId':'" + shard + "','ShardIteratorType':" + type + "}")
                .getString("ShardIterator");
    }

    private List<JsonObject> records(String iterator) {
        return page(iterator).getJsonArray("Records").stream()
                .map(record -> ((JsonObject) record).getJsonObject("dynamodb"))
                .toList();
    }

    private JsonObject page(String iterator) {
        return ok("GetRecords", "{'ShardIterator':'" + iterator + "'}");
    }

    private JsonObject ok(String operation, String request) {
        HttpResponse<String> response = server.call(operation, request.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body().isEmpty() ? "{}" : response.body());
    }
}
