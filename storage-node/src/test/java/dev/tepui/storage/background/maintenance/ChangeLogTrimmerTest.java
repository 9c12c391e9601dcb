package dev.tepui.storage.background.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.feature.stream.StreamExpiryStep;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableStream;
import dev.tepui.storage.pool.control.catalogue.ConsumerPropagationStep;
import dev.tepui.storage.pool.control.catalogue.TableStep;
import dev.tepui.storage.pool.control.catalogue.TableStepRunner;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests change log retention on the real state machines. */
class ChangeLogTrimmerTest {
    private static final long RETENTION_MILLIS = 3_600_000;
    private static final long PERIOD_MILLIS = 60_000;

    private final TestServer server = new TestServer();
    private final InMemoryPool pool = server.pool();
    private final VirtualTime time = new VirtualTime();
    private final long begin = pool.nowMillis();
    private boolean leads = true;
    private boolean timeKnown = true;

    @BeforeEach
    void create() {
        call(
                "CreateTable",
                "{'TableName':'orders','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':[{"
                        + "'AttributeName':'id','AttributeType':'S'}],"
                        + "'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],"
                        + "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}}");
        new ChangeLogTrimmer(
                        pool,
                        pool::current,
                        group -> leads,
                        time,
                        new ChangeLogTrimmer.Retention(
                                FakePoolTime.of(this::nowMillis), RETENTION_MILLIS, PERIOD_MILLIS))
                .start();
        new TableStepRunner(
                        List.<TableStep>of(
                                new ConsumerPropagationStep(pool, () -> false),
                                new StreamExpiryStep(pool, FakePoolTime.of(this::nowMillis), RETENTION_MILLIS)),
                        pool::current,
                        () -> true,
                        time)
                .start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** The pool's clock advances only when tables change; the worker's clock runs on. */
    private long nowMillis() {
        return timeKnown ? begin + time.nowMillis() : 0;
    }

    @Test
    void shouldKeepRecentChangesAndTrimOldOnes() {
        put(30);
        time.pass(RETENTION_MILLIS - 2 * PERIOD_MILLIS);
        assertThat(changes()).isEqualTo(30);
        time.pass(4 * PERIOD_MILLIS);
        assertThat(changes()).isZero();
    }

    @Test
    void shouldStopAtTheFirstRecentChange() {
        put(30);
        // Half an hour later.
        for (int minute = 0; minute < 30; minute++) {
            call(
                    "TagResource",
                    "{'ResourceArn':'arn:aws:dynamodb:us-east-1:000000000000:table/orders','Tags':[{"
                            + "'Key':'minute','Value':'" + minute + "'}]}");
        }
        put(5);
        time.pass(RETENTION_MILLIS + 4 * PERIOD_MILLIS);
        assertThat(changes()).isEqualTo(5);
        time.pass(RETENTION_MILLIS);
        assertThat(changes()).isZero();
    }

    @Test
    void shouldTrimOnlyOnLeaders() {
        leads = false;
        put(30);
        time.pass(2 * RETENTION_MILLIS);
        assertThat(changes()).isEqualTo(30);
        leads = true;
        time.pass(2 * PERIOD_MILLIS);
        assertThat(changes()).isZero();
    }

    @Test
    void shouldDeleteNothingWhileThePoolsTimeIsUnknown() {
        timeKnown = false;
        put(30);
        call("UpdateTable", "{'TableName':'orders','StreamSpecification':{'StreamEnabled':false}}");

        time.pass(2 * RETENTION_MILLIS);

        assertThat(changes()).isEqualTo(30);
        assertThat(table().streams().all()).hasSize(1);
    }

    @Test
    void shouldRetryAfterAFailure() {
        put(30);
        pool.fail(() -> new Groups.UnavailableException("no leader"));
        time.pass(2 * RETENTION_MILLIS);
        pool.fail(null);
        assertThat(changes()).isEqualTo(30);
        time.pass(2 * PERIOD_MILLIS);
        assertThat(changes()).isZero();
    }

    @Test
    void shouldDeleteAStreamADayAfterItsEnd() {
        put(3);
        call("UpdateTable", "{'TableName':'orders','StreamSpecification':{'StreamEnabled':false}}");
        call(
                "UpdateTable",
                "{'TableName':'orders','StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}}");
        time.pass(RETENTION_MILLIS - PERIOD_MILLIS);
        assertThat(table().streams().all()).hasSize(2);
        time.pass(4 * PERIOD_MILLIS);

        assertThat(table().streams().all()).extracting(TableStream::status).containsExactly(TableStream.Status.ENABLED);
        for (int group = 0; group < pool.count(); group++) {
            ReadReply.CapturesAre known =
                    (ReadReply.CapturesAre) pool.read(group, new Read.GetCaptures(table().number()), true)
                            .toCompletableFuture()
                            .join();
            assertThat(known.captures().all()).hasSize(1).allMatch(capture -> capture.isOpen());
        }
    }

    private Table table() {
        return pool.current().get("orders");
    }

    private int changes() {
        int sum = 0;
        for (int group = 0; group < pool.count(); group++) {
            ReadReply reply = pool.read(
                            group, new Read.GetChanges(table().number(), Position.START, 1_000, 1 << 20), true)
                    .toCompletableFuture()
                    .join();
            sum += ((ReadReply.ChangesAre) reply).changes().size();
        }
        return sum;
    }

    private void put(int items) {
        for (int i = 0; i < items; i++) {
            call(
                    "PutItem",
                    "{'TableName':'orders','Item':{'id':{'S':'" + i + "'},'t':{'N':'" + pool.nowMillis() + "'}}}");
        }
    }

    private void call(String operation, String request) {
        assertThat(server.call(operation, request.replace('\'', '"')).statusCode())
                .isEqualTo(200);
    }
}
