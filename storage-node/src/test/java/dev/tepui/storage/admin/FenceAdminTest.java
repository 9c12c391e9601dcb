package dev.tepui.storage.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.admin.Bodies;
import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TimeToLiveSpecification;
import dev.tepui.storage.pool.control.catalogue.FencingTokens;
import dev.tepui.storage.pool.control.catalogue.Tables;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests the fencing of operator calls that a paused member executes late. */
class FenceAdminTest {
    private static final TableDefinition ORDERS = new TableDefinitionJson(ApiModel.load(TableDefinitionJson.OPERATIONS))
            .read(new JsonObject("""
                    {"TableName": "orders", "BillingMode": "PAY_PER_REQUEST",
                     "AttributeDefinitions": [{"AttributeName": "pk", "AttributeType": "S"}],
                     "KeySchema": [{"AttributeName": "pk", "KeyType": "HASH"}]}""").toBuffer().getBytes());

    private final InMemoryPool pool = new InMemoryPool();
    private final FenceAdmin admin = new FenceAdmin(pool, new FencingTokens(pool, pool), new Random(1));

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static JsonObject json(CompletionStage<AdminResponse> response) {
        return Buffer.buffer(await(response).body()).toJsonObject();
    }

    private MultiMap newCall() {
        return MultiMap.caseInsensitiveMultiMap()
                .add("Tepui-Fencing-Token", json(admin.issue()).getLong("token").toString());
    }

    private Tables tables(MultiMap call) {
        return pool.changedBy(admin.attempt(call, "/v1/tables/orders"));
    }

    @Test
    void shouldApplyTheCopiesOfACallOnce() {
        MultiMap declaration = newCall();
        Reply first = await(tables(declaration).declare(ORDERS, "uid"));
        pool.remove("orders");

        assertThat(await(tables(declaration).declare(ORDERS, "uid"))).isEqualTo(first);
        assertThat(pool.current().tables()).isEmpty();
    }

    @Test
    void shouldRejectACallAfterALaterOneAboutTheSameTable() {
        MultiMap late = newCall();
        await(tables(newCall()).declare(ORDERS, "uid"));

        TableDefinition expiring =
                TableChange.of(new TimeToLiveSpecification("t", true)).applyTo(ORDERS.ofExisting());
        assertThat(await(tables(late).declare(expiring, "uid"))).isInstanceOf(Reply.Rejected.class);
        assertThat(pool.current().get("orders").timeToLive().desiredAttribute()).isNull();
    }

    @Test
    void shouldConfirmAnAttemptUntilItsRetryHasBegun() {
        await(pool.declare(ORDERS, "uid"));
        Bodies.FenceCheck first =
                new Bodies.FenceCheck("orders", Fence.of("a request", 1).text());

        assertThat(json(admin.check(Account.OWNER, first)).getString("id"))
                .isEqualTo(pool.current().get("orders").id());
        await(pool.raise(Fence.of("a request", 2)));
        assertThat(await(admin.check(Account.OWNER, first)).status()).isEqualTo(409);
    }
}
