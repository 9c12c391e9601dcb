package dev.tepui.storage.simulation.scenario;

import dev.tepui.storage.simulation.cluster.Client;
import dev.tepui.storage.simulation.cluster.Response;
import dev.tepui.storage.simulation.cluster.SimulatedAccount;
import dev.tepui.storage.simulation.cluster.SimulatedPool;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.workload.NewTable;
import dev.tepui.storage.simulation.workload.Tables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resources of every kind in one account. Their names are the same in each account, and their content is not. */
final class AccountResources {
    /** The members of set-up responses that become variables. */
    private static final List<String> CAPTURED = List.of(
            "BackupArn",
            "BulkOperationArn",
            "ExportArn",
            "ImportArn",
            "NextToken",
            "ScalableTargetARN",
            "ShardId",
            "ShardIterator",
            "StreamArn",
            "id");

    /** The members of responses that change as time passes. */
    private static final Pattern VOLATILE = Pattern.compile("\"(LatestRestorableDateTime|NextShardIterator)\":[^,}]*");

    private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");
    private static final Map<String, String> FRAGMENTS = Map.of(
            "scaling", "AnyScaleFrontendService",
            "key", "'Key': {'pk': {'S': 'k'}}",
            "keys", new NewTable("any").toString().replace("'TableName': 'any', ", ""),
            "capacity", "'ReturnConsumedCapacity': 'INDEXES'",
            "kinesis", "'StreamArn': 'arn:aws:kinesis:us-east-1:999999999999:stream/changes'",
            "target",
                    "'ServiceNamespace': 'dynamodb', 'ResourceId': 'table/$scaled', "
                            + "'ScalableDimension': 'dynamodb:table:WriteCapacityUnits'");

    /** Longer than any job on these small tables. */
    private static final int SETTLE_MILLIS = 2_000;

    /** A line of {@code tenancy/requests.txt}. {@code error} is empty if the request must succeed. */
    record Request(String kind, String operation, String body, String error) {
        static List<Request> all() {
            try (Stream<String> lines = Files.lines(Path.of("src/test/resources/tenancy/requests.txt"))) {
                return lines.filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .map(line -> (line + " | ").split(" \\| ", -1))
                        .map(parts -> new Request(parts[0], parts[1], parts[2], parts[3]).with(FRAGMENTS))
                        .toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        Request with(Map<String, String> variables) {
            UnaryOperator<String> fill = text -> VARIABLE.matcher(text)
                    .replaceAll(
                            found -> Matcher.quoteReplacement(variables.getOrDefault(found.group(1), found.group())));
            return new Request(kind, fill.apply(operation), fill.apply(body), error);
        }
    }

    final SimulatedAccount account;
    final Map<String, String> variables = new HashMap<>();

    private final World world;
    private final Client client;
    private int newTables;

    AccountResources(World world, SimulatedAccount account) {
        this.world = world;
        this.account = account;
        SimulatedPool pool = world.pools().getFirst();
        client = account == SimulatedAccount.OWNER ? pool.client() : pool.admit(account);
        Tables tables = new Tables(world, client);
        tables.create(new NewTable("orders")
                .indexedBy("g")
                .with(
                        "'StreamSpecification': {'StreamEnabled': true, 'StreamViewType': 'NEW_IMAGE'}",
                        "'VectorIndexes': [{'IndexName': 'vectors', 'VectorAttribute': {'AttributeName': 'e'}",
                        "'Dimensions': 2, 'DistanceFunction': 'EUCLIDEAN', 'Projection': {'ProjectionType': 'ALL'}}]"));
        tables.create(new NewTable("scaled").provisioned(5, 5));
        tables.create(mark());
        world.buckets()
                .bucket("files")
                .put(
                        mark() + "/items",
                        "{\"Item\": {\"pk\": {\"S\": \"file of %s\"}}}"
                                .formatted(mark())
                                .getBytes(StandardCharsets.UTF_8));
        variables.putAll(
                Map.of("table", "orders", "scaled", "scaled", "arn", account.tableArn("orders"), "mark", mark()));
        variables.put("ownTableId", tables.describe("orders").text("/Table/TableId"));
    }

    /** A word that occurs only in this account's resources. */
    String mark() {
        return "MarkOf" + account;
    }

    /** What no other account may see. */
    List<String> secrets() {
        Stream<String> ids = Stream.of(
                        "BackupArn",
                        "BulkOperationArn",
                        "ExportArn",
                        "ImportArn",
                        "ScalableTargetARN",
                        "id",
                        "keptId",
                        "ownTableId")
                .map(variables::get)
                .filter(Objects::nonNull)
                .map(arn -> arn.substring(arn.lastIndexOf('/') + 1));
        return Stream.concat(Stream.of(mark(), ":" + account.id + ":", account.namespace), ids)
                .toList();
    }

    /** Sends a request for the account's own resources, and waits for its effects. */
    Response run(Request request) {
        Response response = send(request.with(Map.of("new", "new-" + newTables++)));
        if (request.kind().equals("set-up")) {
            CAPTURED.forEach(name -> Optional.ofNullable(response.body().findValue(name))
                    .ifPresent(value -> variables.putIfAbsent(name, value.asText())));
            Optional.ofNullable(response.body().at("/kept/0/id").textValue())
                    .ifPresent(id -> variables.put("keptId", id));
        }
        world.loop().pause(request.kind().equals("view") ? 0 : SETTLE_MILLIS);
        return response;
    }

    /** Sends a request with this account's credentials. Variables that are left get this account's values. */
    Response send(Request request) {
        Request filled = request.with(variables);
        String[] route = filled.operation().split(" ");
        return route.length == 1
                ? client.persistently(route[0], filled.body())
                : client.change(route[0], route[1], filled.body());
    }

    /** All that the account's clients can see. */
    List<String> view() {
        return Request.all().stream()
                .filter(request -> request.kind().equals("view"))
                .map(request -> request.operation() + " "
                        + VOLATILE.matcher(send(request).toString()).replaceAll(""))
                .toList();
    }
}
