package dev.tepui.storage.model.catalogue;

import dev.tepui.storage.model.migration.MigrationSpec;
import dev.tepui.storage.model.table.SinkTarget;
import dev.tepui.storage.model.table.StreamSink;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The external systems that members may contact for a tenant.
 *
 * @param patterns each is {@code s3://bucket/folder}, or {@code scheme://host:port} with the scheme http, https or
 *     kafka. The folder and the port are optional, and the host may begin with {@code *.}
 */
public record Destinations(List<String> patterns) {
    /** Matches no URL with user information or escapes in its authority, which parsers read in different ways. */
    private static final Pattern ADDRESS = Pattern.compile(
            "(?<scheme>https?|kafka)://(?<any>\\*(?=\\.))?(?<host>[a-z0-9.-]+)(?::(?<port>[0-9]+))?(?:[/?].*)?");

    private static final String S3 = "s3://";

    /** Copies the list. */
    public Destinations {
        patterns = List.copyOf(patterns);
    }

    /** The objects whose names begin with a prefix. */
    public static String ofPrefix(String bucket, String prefixOrNull) {
        return S3 + bucket + "/" + Objects.requireNonNullElse(prefixOrNull, "");
    }

    /** The objects in a folder, whose final slash is optional. */
    public static String ofFolder(String bucket, String folderOrNull) {
        return withSlash(ofPrefix(bucket, folderOrNull));
    }

    private static String withSlash(String folder) {
        return folder.endsWith("/") ? folder : folder + "/";
    }

    /** What a sink contacts. A function connects to the pool instead. */
    public static List<String> of(StreamSink sink) {
        Stream<String> targets = switch (sink.endpoint().target()) {
            case SinkTarget.Http http -> Stream.of(http.url());
            case SinkTarget.Kafka kafka -> kafka.bootstrapServers().stream().map("kafka://"::concat);
            case SinkTarget.Function function -> Stream.empty();
        };
        return Stream.concat(targets, Stream.ofNullable(sink.endpoint().deadLetterUrl()))
                .toList();
    }

    /** What a migration contacts. The manifest of an export can name any object of its bucket. */
    public static List<String> of(MigrationSpec migration) {
        MigrationSpec.Source source = migration.source();
        MigrationSpec.Export export = migration.copy().export();
        return Stream.of(
                        Objects.requireNonNullElse(
                                source.endpoint(), "https://dynamodb." + source.region() + ".amazonaws.com"),
                        source.streamsEndpoint(),
                        export == null ? null : ofFolder(export.bucket(), null))
                .filter(Objects::nonNull)
                .toList();
    }

    boolean contains(String destination) {
        return patterns.stream()
                .anyMatch(pattern -> pattern.startsWith(S3)
                        ? destination.startsWith(withSlash(pattern))
                                && !withSlash(destination).contains("/../")
                        : matches(pattern, destination));
    }

    private static boolean matches(String pattern, String url) {
        Matcher allowed = ADDRESS.matcher(pattern);
        Matcher wanted = ADDRESS.matcher(url.toLowerCase(Locale.ROOT));
        if (url.startsWith("kafka:") && url.contains(",")
                || !allowed.matches()
                || !wanted.matches()
                || !allowed.group("scheme").equals(wanted.group("scheme"))) {
            return false;
        }
        String port = Objects.requireNonNullElse(
                wanted.group("port"), wanted.group("scheme").equals("https") ? "443" : "80");
        boolean isHost = allowed.group("any") == null
                ? wanted.group("host").equals(allowed.group("host"))
                : wanted.group("host").endsWith(allowed.group("host"));
        return isHost && (allowed.group("port") == null || allowed.group("port").equals(port));
    }
}
