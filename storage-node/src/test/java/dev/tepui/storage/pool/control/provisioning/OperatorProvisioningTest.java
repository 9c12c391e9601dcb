package dev.tepui.storage.pool.control.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.model.catalogue.RestoreSource;
import dev.tepui.storage.model.command.Attempt;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.ScalableTarget;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.PolicyChange;
import dev.tepui.storage.model.table.SimpleSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.Tag;
import dev.tepui.storage.model.table.TableDefinition.Throughput;
import dev.tepui.storage.model.table.TimeToLiveSpecification;
import dev.tepui.storage.pool.control.provisioning.Provisioning.NotAppliedException;
import dev.tepui.storage.pool.control.provisioning.Provisioning.RejectedException;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.MemoryTables;
import dev.tepui.storage.simulation.VirtualTime;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests provisioning against a fake operator HTTP server. */
@Timeout(60)
@IntegrationTest
class OperatorProvisioningTest {
    private static final TableDefinition ORDERS = new TableDefinition(
            "orders",
            List.of(new TableDefinition.AttributeDefinition("id", TableDefinition.KeyType.S)),
            List.of(new TableDefinition.KeyElement("id", TableDefinition.Role.HASH)),
            List.of(),
            List.of(),
            TableDefinition.BillingMode.PAY_PER_REQUEST,
            null,
            TableDefinition.Options.NONE);

    private static final TableDefinition TAGGED =
            TableChange.ofTags(List.of(new Tag("stage", "test")), List.of()).applyTo(ORDERS);
    private static final TableChange CHANGE = TableChange.builder()
            .billingMode(TableDefinition.BillingMode.PROVISIONED)
            .provisionedThroughput(new Throughput(5, 6))
            .warmThroughput(new Throughput(7, 0))
            .simple(SimpleSettings.NONE.withDeletionProtection(true))
            .tags(List.of(new Tag("team", "shop")))
            .removedTags(List.of("stage"))
            .build();

    private final Vertx vertx = Vertx.vertx();
    private final MemoryTables tables = new MemoryTables();
    private final VirtualTime time = new VirtualTime();
    private volatile int status = 201;
    private volatile String response = "{}";
    private volatile String seen = "";
    private volatile String attempt;
    private volatile String fence;
    private Runnable effect = () -> {};
    private volatile CompletableFuture<Void> otherMembers = CompletableFuture.completedFuture(null);
    private HttpServer operator;
    private OperatorConnection connection;
    private OperatorProvisioning provisioning;

    @BeforeEach
    void start() throws Exception {
        operator = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> {
                    seen = request.method() + " " + request.path() + " " + request.getHeader("Authorization") + " "
                            + body.toString(StandardCharsets.UTF_8);
                    attempt = request.getHeader("Tepui-Attempt");
                    fence = request.getHeader("Tepui-Fence");
                    effect.run();
                    request.response().setStatusCode(status).end(response);
                }))
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);
        provisioning = at(operator.actualPort());
    }

    private OperatorProvisioning at(int port) {
        URI url = URI.create("http://127.0.0.1:" + port + "/provisioning/v1/namespaces/shop/pools/default");
        connection = new OperatorConnection(vertx, url, () -> "s3cret", null);
        return new OperatorProvisioning(connection, tables, () -> otherMembers, time);
    }

    @AfterEach
    void stop() throws Exception {
        connection.close();
        vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    /** Waits for the real network while advancing virtual time. */
    private <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        while (!future.isDone()) {
            time.pass(10);
            Thread.onSpinWait();
        }
        return future.join();
    }

    private static Throwable failure(Runnable call) {
        try {
            call.run();
        } catch (CompletionException e) {
            return e.getCause();
        }
        throw new AssertionError("did not fail");
    }

    @Test
    void shouldCreateViaTheOperatorAndReturnWhenTheCatalogueShowsIt() {
        effect = () -> tables.declare(ORDERS, "uid");
        Table table =
                await(provisioning.create(ORDERS, "{\"TableName\":\"orders\"}".getBytes(StandardCharsets.UTF_8), null));

        assertThat(table.name()).isEqualTo("orders");
        assertThat(seen)
                .isEqualTo("POST /provisioning/v1/namespaces/shop/pools/default/tables Bearer s3cret "
                        + "{\"TableName\":\"orders\"}");
    }

    @Test
    void shouldSendTheRestoreSourceToTheOperator() {
        effect = () -> tables.declare(ORDERS, "uid");

        await(provisioning.restore(ORDERS, new RestoreSource(null, "old-orders", null, 1_764_000_000_000L), null));

        assertThat(seen)
                .contains("{\"TableName\":\"orders\",\"AttributeDefinitions\":")
                .endsWith(",\"RestoreFrom\":{\"TableName\":\"old-orders\",\"Time\":1764000000.000}}");
    }

    @Test
    void shouldAcknowledgeNoRequestThatTheOperatorHasNotApplied() {
        assertThat(failure(() -> await(provisioning.create(ORDERS, new byte[0], null))))
                .isInstanceOf(NotAppliedException.class);
        tables.declare(TAGGED, "uid");
        Table table = tables.current().get("orders");

        assertThat(failure(() -> await(provisioning.update(table, CHANGE, null))))
                .isInstanceOf(NotAppliedException.class);
        assertThat(ApiErrorMapper.toApiError(failure(() -> await(provisioning.delete(table, null))))
                        .orElseThrow())
                .hasMessageContaining("has not applied it to the table orders yet");
    }

    @Test
    void shouldNotFailBackgroundWorkForAChangeThatTheOperatorHasAccepted() {
        tables.declare(TAGGED, "uid");
        Table table = tables.current().get("orders");

        await(provisioning.requestUpdate(table, CHANGE));

        status = 409;
        assertThat(failure(() -> await(provisioning.requestUpdate(table, CHANGE))))
                .isInstanceOf(RejectedException.class);
    }

    @Test
    void shouldAcknowledgeAChangeOnlyWhenTheOtherMembersHaveIt() {
        tables.declare(TAGGED, "uid");
        effect = () -> tables.change("orders", CHANGE);
        otherMembers = new CompletableFuture<>();

        CompletionStage<Table> update = provisioning.update(tables.current().get("orders"), CHANGE, null);

        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> otherMembers.getNumberOfDependents() > 0);
        assertThat(update).isNotDone();
        otherMembers.complete(null);
        assertThat(await(update).definition()).isEqualTo(CHANGE.applyTo(TAGGED));
    }

    @Test
    void shouldSendTheAttemptToTheOperator() {
        UUID request = new UUID(1, 2);
        effect = () -> tables.declare(ORDERS, "uid");

        await(provisioning.create(ORDERS, new byte[0], new Attempt(request, 3)));

        assertThat(attempt).isEqualTo("00000000-0000-0001-0000-000000000002/3");
    }

    @Test
    void shouldSendTheFenceWithUpdatesAndDeletions() {
        tables.declare(TAGGED, "uid");
        Table table = tables.current().get("orders");

        effect = () -> tables.change("orders", CHANGE);
        await(provisioning.update(table, CHANGE, Attempt.fencedBy(Fence.of("update", 3))));
        assertThat(fence).isEqualTo(Fence.of("update", 3).text());
        assertThat(attempt).endsWith("/3");
        effect = () -> tables.remove("orders");
        await(provisioning.delete(table, Attempt.fencedBy(Fence.of("delete", 1))));
        assertThat(fence).isEqualTo(Fence.of("delete", 1).text());
    }

    @Test
    void shouldPropagateRejections() {
        status = 409;
        response = "{\"error\":\"ResourceInUse\"}";
        assertThat(failure(() -> await(provisioning.create(ORDERS, new byte[0], null))))
                .isInstanceOfSatisfying(RejectedException.class, rejected -> {
                    assertThat(rejected.kind()).isEqualTo(Reply.Rejected.Kind.RESOURCE_IN_USE);
                    assertThat(rejected.getMessage()).isEqualTo("Table already exists: orders");
                });
        status = 403;
        response = "{\"error\":\"Forbidden\",\"message\":\"denied by policy\"}";
        assertThat(failure(() -> await(provisioning.create(ORDERS, new byte[0], null))))
                .isInstanceOfSatisfying(RejectedException.class, rejected -> {
                    assertThat(rejected.kind()).isEqualTo(Reply.Rejected.Kind.VALIDATION);
                    assertThat(rejected.getMessage()).isEqualTo("denied by policy");
                });
        status = 500;
        response = "<html>";
        assertThat(failure(() -> await(provisioning.create(ORDERS, new byte[0], null))))
                .isInstanceOf(Groups.UnavailableException.class);
    }

    /** A retained table has no resource. A resource created for an SDK would adopt it with all its items. */
    @Test
    void shouldNotCreateATableThatExistsWithoutAResource() {
        tables.declare(ORDERS, "uid of a resource that is gone");

        assertThat(failure(() -> await(provisioning.create(ORDERS, new byte[0], null))))
                .isInstanceOfSatisfying(RejectedException.class, rejected -> {
                    assertThat(rejected.kind()).isEqualTo(Reply.Rejected.Kind.RESOURCE_IN_USE);
                    assertThat(rejected.getMessage()).isEqualTo("Table already exists: orders");
                });
        assertThat(seen).as("what the operator was asked").isEmpty();
    }

    @Test
    void shouldDeleteThroughTheOperator() {
        tables.declare(ORDERS, "uid");
        status = 202;
        effect = () -> tables.delete("orders", null);

        Table table = tables.current().get("orders");
        assertThat(await(provisioning.delete(table, null))).isEqualTo(table);
        assertThat(seen).startsWith("DELETE /provisioning/v1/namespaces/shop/pools/default/tables/orders Bearer");

        seen = "";
        assertThat(await(provisioning.delete(table, null))).as("again").isEqualTo(table);
        assertThat(seen).as("what the operator was asked").isEmpty();
    }

    @Test
    void shouldUpdateViaTheOperatorAndReturnWhenTheCatalogueShowsIt() {
        tables.declare(TAGGED, "uid");
        status = 200;
        effect = () -> tables.change("orders", CHANGE);

        Table changed = await(provisioning.update(tables.current().get("orders"), CHANGE, null));

        assertThat(changed.definition()).isEqualTo(CHANGE.applyTo(TAGGED));
        assertThat(seen)
                .isEqualTo("PATCH /provisioning/v1/namespaces/shop/pools/default/tables/orders Bearer s3cret "
                        + "{\"BillingMode\":\"PROVISIONED\",\"ProvisionedThroughput\":{\"ReadCapacityUnits\":5,"
                        + "\"WriteCapacityUnits\":6},\"WarmThroughput\":{\"ReadUnitsPerSecond\":7},"
                        + "\"DeletionProtectionEnabled\":true,\"Tags\":[{\"Key\":\"team\",\"Value\":\"shop\"}],"
                        + "\"TagKeys\":[\"stage\"],\"PresentTags\":[{\"Key\":\"stage\",\"Value\":\"test\"}]}");
    }

    /** The resource only sets the initial units, and may belong to a field manager that keeps reapplying it. */
    @Test
    void shouldSetScaledUnitsInThePoolItself() {
        tables.declare(CHANGE.applyTo(TAGGED), "uid");
        tables.scale(ScalableTarget.declared(
                new ScalableDimension("orders", null, Units.WRITE), new ScalableTarget.Declared(1, 9, 70), "id", 0));
        status = 200;

        Table changed = await(provisioning.update(
                tables.current().get("orders"), TableChange.ofUnits(null, new Throughput(5, 8)), null));

        assertThat(changed.definition().provisionedThroughput()).isEqualTo(new Throughput(5, 8));
        assertThat(seen).as("what the operator was asked").isEmpty();
        effect = () -> tables.change("orders", TableChange.ofUnits(null, new Throughput(6, 8)));
        changed = await(provisioning.update(changed, TableChange.ofUnits(null, new Throughput(6, 9)), null));
        assertThat(seen).as("reads are not scaled").startsWith("PATCH");
        assertThat(changed.definition().provisionedThroughput()).isEqualTo(new Throughput(6, 9));
    }

    /** Otherwise the units would revert to their initial values as soon as autoscaling ends. */
    @Test
    void shouldWriteTheUnitsToKeepToTheResource() {
        tables.declare(CHANGE.applyTo(TAGGED), "uid");
        Table table = tables.current().get("orders");
        status = 200;

        await(provisioning.keepUnits(table, null, null));
        assertThat(seen).startsWith("PATCH").contains("\"ReadCapacityUnits\":5,\"WriteCapacityUnits\":6");

        // Another field manager owns the units, which is not a failure.
        status = 409;
        await(provisioning.keepUnits(table, null, null));
    }

    @Test
    void shouldSendATimeToLive() {
        tables.declare(TAGGED, "uid");
        status = 200;
        TableChange change = TableChange.of(new TimeToLiveSpecification("expires", true));
        effect = () -> tables.change("orders", change);

        Table changed = await(provisioning.update(tables.current().get("orders"), change, null));

        assertThat(changed.timeToLive().desiredAttribute()).isEqualTo("expires");
        assertThat(seen).endsWith("{\"TimeToLiveSpecification\":{\"Enabled\":true,\"AttributeName\":\"expires\"}}");
    }

    @Test
    void shouldPropagateAFieldOwnershipConflict() {
        tables.declare(TAGGED, "uid");
        status = 409;
        response = "{\"error\":\"Refused\",\"message\":\"applied by flux\"}";

        assertThat(failure(() -> await(provisioning.update(tables.current().get("orders"), CHANGE, null))))
                .isInstanceOfSatisfying(RejectedException.class, rejected -> {
                    assertThat(rejected.kind()).isEqualTo(Reply.Rejected.Kind.VALIDATION);
                    assertThat(rejected.getMessage()).isEqualTo("applied by flux");
                });
    }

    @Test
    void shouldNotChangeAMissingOrConcurrentlyDeletedTable() {
        tables.declare(TAGGED, "uid");
        Table table = tables.current().get("orders");
        status = 404;
        assertThat(failure(() -> await(provisioning.update(table, CHANGE, null))))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        rejected -> assertThat(rejected.kind()).isEqualTo(Reply.Rejected.Kind.NOT_FOUND));
        status = 200;
        effect = () -> tables.remove("orders");
        assertThat(failure(() -> await(provisioning.update(table, CHANGE, null))))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        rejected -> assertThat(rejected.kind()).isEqualTo(Reply.Rejected.Kind.NOT_FOUND));
    }

    @Test
    void shouldPropagateDeletionProtection() {
        tables.declare(ORDERS, "uid");
        status = 409;
        response = "{\"error\":\"DeletionProtected\",\"message\":\"protected against deletion\"}";

        assertThat(failure(() -> await(provisioning.delete(tables.current().get("orders"), null))))
                .isInstanceOfSatisfying(RejectedException.class, rejected -> {
                    assertThat(rejected.kind()).isEqualTo(Reply.Rejected.Kind.VALIDATION);
                    assertThat(rejected.getMessage()).isEqualTo("protected against deletion");
                });
    }

    @Test
    void shouldReportUnavailableWhenThereIsNoOperator() throws Exception {
        operator.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);

        assertThatThrownBy(() -> await(provisioning.create(ORDERS, new byte[0], null)))
                .hasCauseInstanceOf(Groups.UnavailableException.class);
    }

    @Test
    void shouldCreateChangeAndDeleteInTheCatalogueWithoutAnOperator() {
        CatalogueProvisioning own = new CatalogueProvisioning(tables, new VirtualTime());
        assertThat(await(own.create(ORDERS, new byte[0], null)).name()).isEqualTo("orders");
        assertThat(failure(() -> await(own.create(ORDERS, new byte[0], null))))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        rejected -> assertThat(rejected.kind()).isEqualTo(Reply.Rejected.Kind.RESOURCE_IN_USE));
        assertThat(await(own.update(tables.current().get("orders"), CHANGE, null))
                        .definition())
                .isEqualTo(CHANGE.applyTo(ORDERS));
        assertThat(failure(() -> await(own.update(tables.current().get("orders"), CHANGE, null))))
                .isInstanceOfSatisfying(
                        RejectedException.class,
                        rejected -> assertThat(rejected.getMessage()).contains("will not change"));
        assertThat(await(own.delete(tables.current().get("orders"), null)).status())
                .isEqualTo(Table.Status.DELETING);
    }

    @Test
    void shouldSendPolicies() throws Exception {
        TableChange policy = TableChange.of(new PolicyChange(false, "{}", ""));
        tables.declare(ORDERS, null).toCompletableFuture().join();
        Table orders = tables.current().get("orders");
        status = 200;
        effect = () -> tables.change("orders", policy);

        Table changed =
                provisioning.update(orders, policy, null).toCompletableFuture().get(10, TimeUnit.SECONDS);

        assertThat(seen).endsWith(" {\"ResourcePolicy\":\"{}\",\"PresentResourcePolicy\":\"\"}");
        assertThat(changed.definition().options().policies().table()).isEqualTo("{}");

        status = 412;
        assertThatThrownBy(() -> provisioning
                        .update(orders, policy, null)
                        .toCompletableFuture()
                        .join())
                .cause()
                .isInstanceOfSatisfying(
                        Provisioning.RejectedException.class,
                        rejected -> assertThat(rejected.kind()).isEqualTo(Reply.Rejected.Kind.POLICY_NOT_FOUND));
    }
}
