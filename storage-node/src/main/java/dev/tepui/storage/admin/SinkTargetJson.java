package dev.tepui.storage.admin;

import dev.tepui.storage.model.table.SinkTarget;
import dev.tepui.storage.model.table.SinkTarget.Http;
import dev.tepui.storage.model.table.SinkTarget.Kafka;
import dev.tepui.storage.wire.json.JsonOutput;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads and writes the members {@code url}, {@code format}, {@code function} and {@code kafka} of a stream sink in the
 * admin API. Reading throws IllegalArgumentException with the reason.
 */
final class SinkTargetJson {
    private static final int SERVERS_MAX = 16;
    private static final int PORT_MAX = 65_535;
    private static final Pattern SERVER =
            Pattern.compile("(?:[-._a-zA-Z0-9]{1,253}|\\[[0-9a-fA-F:.]{2,45}]):(\\d{1,5})");

    private SinkTargetJson() {}

    static SinkTarget read(JsonObject sink, String name) {
        long targets = Stream.of("url", "function", "kafka")
                .filter(member -> sink.getValue(member) != null)
                .count();
        if (targets != 1) {
            throw new IllegalArgumentException(
                    "stream sink " + name + " must have exactly one of url, function and kafka");
        }
        if (sink.getValue("url") != null) {
            return new Http(
                    SinksJson.url(sink, "url"), choice(sink, "format", Http.Format.values(), SinkTargetJson::text));
        }
        if (sink.getValue("format") != null) {
            throw new IllegalArgumentException("format requires a url; a Kafka sink uses kafka.format");
        }
        return sink.getValue("function") != null
                ? function(SinksJson.object(sink, "function"), name)
                : kafka(SinksJson.object(sink, "kafka"));
    }

    private static SinkTarget function(JsonObject function, String sinkName) {
        String name = SinksJson.string(function, "name");
        if (name != null && !name.matches("[-_a-zA-Z0-9]{1,64}")) {
            throw new IllegalArgumentException(
                    "function.name must have 1 to 64 letters, digits, dashes and underscores");
        }
        return new SinkTarget.Function(name == null ? sinkName : name);
    }

    private static SinkTarget kafka(JsonObject kafka) {
        if (!(kafka.getValue("bootstrapServers") instanceof JsonArray servers)
                || servers.isEmpty()
                || servers.size() > SERVERS_MAX
                || !servers.stream().allMatch(SinkTargetJson::isServer)) {
            throw new IllegalArgumentException(
                    "kafka.bootstrapServers must list 1 to " + SERVERS_MAX + " brokers, each as host:port");
        }
        String topic = topic(kafka, "topic");
        String deadLetterTopic = topic(kafka, "deadLetterTopic");
        if (topic == null) {
            throw new IllegalArgumentException("kafka.topic is required");
        }
        if (topic.equals(deadLetterTopic)) {
            throw new IllegalArgumentException("kafka.deadLetterTopic must differ from kafka.topic");
        }
        return new Kafka(
                servers.stream().map(String.class::cast).toList(),
                topic,
                choice(kafka, "format", Kafka.Format.values(), SinkTargetJson::text),
                choice(kafka, "compression", Kafka.Compression.values(), SinkTargetJson::text),
                deadLetterTopic);
    }

    private static boolean isServer(Object value) {
        Matcher server = SERVER.matcher(value instanceof String text ? text : "");
        int port = server.matches() ? Integer.parseInt(server.group(1)) : 0;
        return port > 0 && port <= PORT_MAX;
    }

    /** Source of the rules: Kafka's {@code Topic.validate}. */
    private static String topic(JsonObject kafka, String member) {
        String topic = SinksJson.string(kafka, member);
        if (topic != null && (!topic.matches("[-._a-zA-Z0-9]{1,249}") || topic.matches("\\.\\.?"))) {
            throw new IllegalArgumentException(
                    "kafka." + member + " must have 1 to 249 letters, digits, dots, dashes and underscores");
        }
        return topic;
    }

    /** The first constant is the default. */
    private static <E> E choice(JsonObject object, String member, E[] constants, Function<E, String> text) {
        Object value = object.getValue(member);
        List<String> texts = Arrays.stream(constants).map(text).toList();
        int index = value == null ? 0 : texts.indexOf(value);
        if (index < 0) {
            throw new IllegalArgumentException(member + " must be one of " + texts);
        }
        return constants[index];
    }

    private static String text(Http.Format format) {
        return switch (format) {
            case CLOUD_EVENTS -> "CloudEvents";
            case LAMBDA -> "Lambda";
        };
    }

    private static String text(Kafka.Format format) {
        return switch (format) {
            case DYNAMODB -> "DynamoDB";
            case DEBEZIUM -> "Debezium";
        };
    }

    private static String text(Kafka.Compression compression) {
        return compression.name().toLowerCase(Locale.ROOT);
    }

    /** Writes the target's members into a sink's object. */
    static void write(JsonOutput out, SinkTarget target) {
        switch (target) {
            case Http(String url, Http.Format format) ->
                out.member("url", url).member("format", format == Http.Format.CLOUD_EVENTS ? null : text(format));
            case SinkTarget.Function(String name) ->
                out.name("function").beginObject().member("name", name).endObject();
            case Kafka kafka -> {
                out.name("kafka").beginObject().name("bootstrapServers").beginArray();
                kafka.bootstrapServers().forEach(out::string);
                out.endArray()
                        .member("topic", kafka.topic())
                        .member("format", text(kafka.format()))
                        .member("compression", text(kafka.compression()))
                        .member("deadLetterTopic", kafka.deadLetterTopic())
                        .endObject();
            }
        }
    }
}
