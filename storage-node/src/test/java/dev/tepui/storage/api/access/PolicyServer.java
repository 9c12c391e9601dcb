package dev.tepui.storage.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.http.TestLog;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.pool.control.provisioning.AccessReviews;
import dev.tepui.storage.simulation.VirtualTime;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A real server with real {@link RequestAuthorizer}, whose caller and roles a test chooses. The table {@code people}
 * has indexes on {@code mail}, vector indexes and a stream. In requests, backticks stand for double quotes.
 */
final class PolicyServer implements AutoCloseable {
    /** Every value of bob's items, and of the table {@code others}, contains this. */
    static final String FOREIGN = "XFOREIGN";

    /** Every value of the attribute {@code mail} contains this. */
    static final String MAIL = "XMAIL";

    static final String TABLE_ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/people";
    static final Principal POOL_KEY = new Principal.Root("AKIA1");

    private static final String TABLE = """
            {`TableName`: `%s`, `BillingMode`: `PAY_PER_REQUEST`,
             `AttributeDefinitions`: [{`AttributeName`: `pk`, `AttributeType`: `S`},
              {`AttributeName`: `sk`, `AttributeType`: `S`}, {`AttributeName`: `mail`, `AttributeType`: `S`}],
             `KeySchema`: [{`AttributeName`: `pk`, `KeyType`: `HASH`}, {`AttributeName`: `sk`, `KeyType`: `RANGE`}],
             `StreamSpecification`: {`StreamEnabled`: true, `StreamViewType`: `NEW_AND_OLD_IMAGES`},
             `LocalSecondaryIndexes`: [{`IndexName`: `sorted`, `Projection`: {`ProjectionType`: `KEYS_ONLY`},
              `KeySchema`: [{`AttributeName`: `pk`, `KeyType`: `HASH`},
               {`AttributeName`: `mail`, `KeyType`: `RANGE`}]}],
             `GlobalSecondaryIndexes`: [{`IndexName`: `bymail`, `Projection`: {`ProjectionType`: `ALL`},
              `KeySchema`: [{`AttributeName`: `mail`, `KeyType`: `HASH`}]}],
             `VectorIndexes`: [
              {`IndexName`: `near`, `VectorAttribute`: {`AttributeName`: `v`}, `Dimensions`: 1,
               `DistanceFunction`: `EUCLIDEAN`, `Projection`: {`ProjectionType`: `ALL`},
               `SearchSchema`: [{`AttributeName`: `pk`, `SearchSchemaElementType`: `HASH`}]},
              {`IndexName`: `anywhere`, `VectorAttribute`: {`AttributeName`: `v`}, `Dimensions`: 1,
               `DistanceFunction`: `EUCLIDEAN`, `Projection`: {`ProjectionType`: `ALL`}}]}""";

    private static final String PUT = """
            {`PutRequest`: {`Item`: {`pk`: {`S`: `%s`}, `sk`: {`S`: `%s`}, `nick`: {`S`: `nick%3$s`},
             `mail`: {`S`: `%4$s%3$s`}, `v`: {`L`: [{`N`: `1`}]}}}}""";

    private final TestServer server;
    private final String streamArn;
    private volatile Principal caller = Principal.Anonymous.INSTANCE;
    private volatile RequestAuthorizer permissions;

    final RecentDenials rejections = new RecentDenials(() -> 1);
    final TestLog audit = new TestLog();

    PolicyServer(AccessSettings.Mode mode) {
        AccessSettings settings = new AccessSettings(mode, List.of(), List.of(), List.of());
        AccessGate.Parts parts = new AccessGate.Parts(
                () -> settings,
                (head, service) -> received -> caller,
                (call, entry) -> permissions.permit(call, entry),
                null,
                () -> 1);
        server = new TestServer(
                ApiServerConfig.of("127.0.0.1", 0, 1),
                new AccessGate(parts, rejections, new AuditLog(audit, "us-east-1", () -> 1)));
        grantAllRoles(false);
        streamArn = admin("CreateTable", TABLE.formatted("people"))
                .getJsonObject("TableDescription")
                .getString("LatestStreamArn");
        admin("CreateTable", TABLE.formatted("others"));
        resetItems();
    }

    /** Restores the initial items. */
    void resetItems() {
        List<String> people = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (String sk : List.of("1", "2")) {
            people.add(PUT.formatted("ada", sk, "", MAIL));
            people.add(PUT.formatted("bob", sk, FOREIGN, MAIL));
            others.add(PUT.formatted("ada", sk, FOREIGN, MAIL));
        }
        admin("BatchWriteItem", "{`RequestItems`: {`people`: %s, `others`: %s}}".formatted(people, others));
    }

    /** Specifies whether Kubernetes RBAC grants everything or nothing. */
    void grantAllRoles(boolean granted) {
        useRoles((user, grants) -> CompletableFuture.completedFuture(Collections.nCopies(grants.size(), granted)));
    }

    void useRoles(AccessReviews reviews) {
        VirtualTime time = new VirtualTime();
        GrantCache rights = new GrantCache(
                reviews,
                new PeerGrantExchange(List::of, null),
                time,
                new GrantCacheFile(Path.of("nowhere"), () -> 0, time, task -> {}));
        permissions =
                new RequestAuthorizer(rights, server.pool()::current, server.pool()::latest, "us-east-1", () -> 1);
    }

    /** Attaches a policy to the table and to its stream. */
    void attach(String policy) {
        for (String arn : List.of(TABLE_ARN, streamArn)) {
            admin(
                    "PutResourcePolicy",
                    new JsonObject()
                            .put("ResourceArn", arn)
                            .put("Policy", policy.replace('`', '"'))
                            .put("ConfirmRemoveSelfResourceAccess", true)
                            .encode());
        }
    }

    /** Specifies the caller of later requests. */
    void authenticateAs(Principal principal) {
        caller = principal;
    }

    /** The ServiceAccount shop/web, in a session with that policy, or without one if it is null. */
    static Principal session(String policyOrNull) {
        return Requests.account("shop", "web", policyOrNull == null ? null : policyOrNull.replace('`', '"'));
    }

    HttpResponse<String> call(String operation, String body) {
        return server.call(operation, body.replace('`', '"'));
    }

    /** Makes a request that bypasses authorization and must succeed. */
    JsonObject admin(String operation, String body) {
        Principal before = caller;
        caller = Principal.Anonymous.INSTANCE;
        HttpResponse<String> response = call(operation, body);
        caller = before;
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body().isEmpty() ? new JsonObject() : new JsonObject(response.body());
    }

    String streamArn() {
        return streamArn;
    }

    /** An iterator at the start of each shard, as a client could get it from another one. */
    List<String> shardIterators() {
        JsonArray shards = admin("DescribeStream", "{`StreamArn`: `%s`}".formatted(streamArn))
                .getJsonObject("StreamDescription")
                .getJsonArray("Shards");
        return shards.stream()
                .map(shard -> "{`StreamArn`: `%s`, `ShardId`: `%s`, `ShardIteratorType`: `TRIM_HORIZON`}"
                        .formatted(streamArn, ((JsonObject) shard).getString("ShardId")))
                .map(request -> admin("GetShardIterator", request).getString("ShardIterator"))
                .toList();
    }

    /** Starts the DAX listener and returns its port. Call once. */
    int startDax() {
        return server.accelerate().port();
    }

    @Override
    public void close() {
        server.close();
    }
}
