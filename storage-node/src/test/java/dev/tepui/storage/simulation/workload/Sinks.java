package dev.tepui.storage.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.SinkHandler;
import dev.tepui.storage.simulation.cluster.SinkReceiver;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Sends the changes of the shared table to sinks with random settings, and replays the first delivery of each. */
final class Sinks implements Workload {
    private static final String FILTERED = "inserts";
    private static final String SNAPSHOT = "snapshot";
    private static final int SINKS_MAX = 4;

    private final Scenario scenario;

    /** The members of each sink's declaration by its name, other than the batch size. */
    private final SequencedMap<String, String> sinks = new LinkedHashMap<>();

    Sinks(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void prepare() {
        if (scenario.has(Feature.UPGRADE)) {
            sinks.put("all", url("all"));
        } else {
            add(scenario.loop.chance(0.4) ? SinkReceiver.FUNCTION : "all", "");
            if (scenario.loop.chance(0.3)) {
                sinks.put(FILTERED, url(FILTERED) + ", 'eventNames': ['INSERT']");
            }
        }
        declare();
        scenario.tables.awaitSinks(Scenario.TABLE);
    }

    @Override
    public void run() {
        scenario.repeat(() -> {
            if (sinks.size() < SINKS_MAX && scenario.loop.chance(0.5)) {
                add(scenario.newId(SNAPSHOT), ", 'initialSnapshot': true");
            }
            declare();
        });
    }

    private static String url(String name) {
        return "'url': 'http://" + name + ".sinks/'";
    }

    private void add(String name, String start) {
        EventLoop loop = scenario.loop;
        SinkHandler handler = scenario.world.receiver().handler(name);
        boolean isFunction = name.equals(SinkReceiver.FUNCTION);
        boolean isLambda = isFunction || loop.chance(0.4);
        String members = isFunction
                ? "'function': {}, 'credentialsSecretName': '" + name + "'"
                : url(name) + (isLambda ? ", 'format': 'Lambda'" : "");
        members += ", 'timeoutSeconds': 2, 'parallelizationFactor': %d, 'maximumBatchingWindowInSeconds': %d"
                .formatted(loop.pick(List.of(1, 1, 4)), loop.pick(List.of(0, 0, 1)));
        if (loop.chance(0.4)) {
            handler.poison(record -> record.get("eventID").asText().hashCode() % 30 == 0);
            members += ", 'deadLetterUrl': 'http://%s.sinks/letters', 'maximumRetryAttempts': 1".formatted(name);
        }
        if (isLambda && loop.chance(0.5)) {
            handler.reportFailures();
            members += ", 'functionResponseTypes': ['ReportBatchItemFailures']";
        }
        if (isLambda && loop.chance(0.5)) {
            members += ", 'bisectBatchOnFunctionError': true";
        }
        if (isFunction) {
            scenario.world.startFunction(scenario.client.account());
        }
        sinks.put(name, members + start);
    }

    /** A sink whose batch size changes continues from its position. */
    private void declare() {
        List<String> declared = sinks.entrySet().stream()
                .map(sink -> "{'name': '%s', 'batchSize': %d, %s}"
                        .formatted(sink.getKey(), scenario.loop.pick(List.of(1, 10, 100)), sink.getValue()))
                .toList();
        scenario.changeDefinition(() -> scenario.tables.declareSinks(Scenario.TABLE, declared));
    }

    private JsonNode state() {
        return scenario.tables.state(Scenario.TABLE);
    }

    @Override
    public void check(SortedMap<String, JsonNode> items) {
        // The status reports the age of the backlog in whole seconds.
        scenario.loop.pause(1_100);
        scenario.world.await(
                "the sinks to report no backlog",
                () -> state().get("streamSinks").valueStream().allMatch(Sinks::isIdle));
        for (String name : sinks.keySet()) {
            SinkHandler handler = scenario.world.receiver().handler(name);
            if (name.equals(FILTERED)) {
                assertThat(insertIds(name))
                        .hasSize(handler.firstDeliveries().size())
                        .isEqualTo(insertIds(sinks.firstEntry().getKey()));
            } else {
                ChangeReplay replay = new ChangeReplay("the sink " + name);
                handler.firstDeliveries().forEach(name.startsWith(SNAPSHOT) ? replay::upsert : replay::apply);
                replay.checkEquals(items);
            }
            count(name.startsWith(SNAPSHOT), Situation.SNAPSHOT_SENT_TO_SINK);
            count(handler.records().size() > handler.firstDeliveries().size(), Situation.SINK_EVENT_REPEATED);
            count(!handler.deadLetters().isEmpty(), Situation.EVENT_DEAD_LETTERED);
        }
    }

    private static boolean isIdle(JsonNode sink) {
        return sink.path("status").asText().equals("ACTIVE")
                && sink.path("oldestSeconds").asInt(-1) == 0
                && (!sink.at("/definition/initialSnapshot").asBoolean()
                        || sink.at("/snapshot/completed").asBoolean());
    }

    private Set<String> insertIds(String sink) {
        return scenario.world.receiver().handler(sink).records().stream()
                .filter(record -> record.get("eventName").asText().equals("INSERT"))
                .map(record -> record.get("eventID").asText())
                .collect(Collectors.toSet());
    }

    private void count(boolean isReached, Situation situation) {
        if (isReached) {
            scenario.loop.reach(situation);
        }
    }
}
