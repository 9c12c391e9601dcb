package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Dataset;
import dev.tepui.e2e.bench.run.DeliveryLatencies;
import dev.tepui.e2e.bench.system.SinkReceivers;
import dev.tepui.e2e.kafka.KafkaBroker;
import dev.tepui.e2e.pool.StandalonePool;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** Creates one table for each kind of stream sink, with default settings, and connects their receivers. */
final class SinkTables {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String TOPIC = "changes";
    private static final String SECRET = "runtime";
    private static final String TOKEN = "b".repeat(32);

    /**
     * A table and its sink.
     *
     * @param settings the sink's members in the admin API, without its name; null for no sink
     */
    record Sink(String name, String table, String settings) {
        /** The n-th PutItem request changes an item of the dataset in this table, and marks the change with n. */
        LongFunction<String> change(Dataset data) {
            return n -> "{\"TableName\":\"" + table + "\",\"Item\":{" + data.keyOfRequest(n)
                    + ",\"last\":{\"S\":\"" + DeliveryLatencies.MARKER + n + "\"},\"payload\":{\"S\":\""
                    + data.payload() + "\"}}}";
        }
    }

    private SinkTables() {}

    /** The table without a sink is last: a JVM keeps getting faster, and that must not favour the sinks. */
    static List<Sink> create(StandalonePool pool, KafkaBroker broker, SinkReceivers receivers) {
        String kafka =
                "\"kafka\":{\"bootstrapServers\":[\"" + broker.plaintextAddress() + "\"],\"topic\":\"" + TOPIC + "\"}";
        List<Sink> sinks = List.of(
                new Sink("HTTP", "http", "\"url\":\"" + receivers.url() + "\""),
                new Sink("function", "function", "\"function\":{},\"credentialsSecretName\":\"" + SECRET + "\""),
                new Sink("Kafka", "kafka", kafka),
                new Sink("none", "plain", null));
        pool.setCredentials(Map.of(SECRET, Map.of("token", TOKEN)));
        broker.createTopics(List.of(TOPIC), 3, Map.of());
        sinks.forEach(sink -> create(pool, sink));
        receivers.startConsumer(broker, TOPIC);
        for (int member = 0; member < pool.addresses().size(); member++) {
            InetSocketAddress api = pool.lambdaAddress(member);
            receivers.startFunction(api.getHostString() + ":" + api.getPort() + "/" + TOKEN);
        }
        return sinks;
    }

    private static void create(StandalonePool pool, Sink sink) {
        String path = "/v1/tables/" + sink.table();
        String sinks = sink.settings() == null ? "" : "{\"name\":\"bench\"," + sink.settings() + "}";
        HttpResponse<String> response = pool.admin(
                0,
                "PUT",
                path,
                "{\"resource\":\"" + sink.table() + "\",\"definition\":{\"TableName\":\"" + sink.table()
                        + "\",\"AttributeDefinitions\":[{\"AttributeName\":\"pk\",\"AttributeType\":\"S\"}],"
                        + "\"KeySchema\":[{\"AttributeName\":\"pk\",\"KeyType\":\"HASH\"}],"
                        + "\"BillingMode\":\"PAY_PER_REQUEST\"},\"streamSinks\":[" + sinks + "]}");
        if (response.statusCode() / 100 != 2) {
            throw new IllegalStateException("cannot create the table " + sink.table() + ": " + response.body());
        }
        for (int i = 0; i < pool.addresses().size(); i++) {
            int member = i;
            pool.processes()
                    .get(member)
                    .awaitUntil(
                            "the table " + sink.table() + " and its sink are active",
                            () -> {
                                String state =
                                        pool.admin(member, "GET", path, "").body();
                                return state.contains("\"ACTIVE\"")
                                        && !state.contains("\"STARTING\"")
                                        && !state.contains("CREATING");
                            },
                            PATIENCE);
        }
    }
}
