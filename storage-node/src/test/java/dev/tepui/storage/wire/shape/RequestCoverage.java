package dev.tepui.storage.wire.shape;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.api.access.AccessGate;
import dev.tepui.storage.api.access.AuditLog;
import dev.tepui.storage.api.access.RecentDenials;
import dev.tepui.storage.api.connection.ApiServerConfig;
import dev.tepui.storage.api.http.TestServer;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.Principal;
import java.net.http.HttpResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.helpers.NOPLogger;

/**
 * Sends requests to a real server and records which members its operations read. Recording starts after the request has
 * been parsed and validated against its shape, so a member that is only in the model does not count as read. A member
 * is identified by its path, such as {@code CreateTable.Tags.Key}.
 */
final class RequestCoverage {
    /** These classes read every member of a request, without knowing what it means. */
    private static final Set<String> GENERIC_READERS = Set.of("JavaStyleFormatter", "RequestDigest", "StructureJson");

    private final Set<String> read = ConcurrentHashMap.newKeySet();
    private final Set<String> readValues = ConcurrentHashMap.newKeySet();
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();
    private final Set<String> accepted = ConcurrentHashMap.newKeySet();
    private final Set<String> rejected = ConcurrentHashMap.newKeySet();

    /** Sends the requests of a golden file to a new server, and checks the status in the line after each. */
    void replay(List<String> lines) {
        try (TestServer server = new TestServer(ApiServerConfig.of("127.0.0.1", 0, 1), observingGate())) {
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i).startsWith("> ")) {
                    String[] words = lines.get(i).split(" ", 3);
                    HttpResponse<String> response = server.call(words[1], words[2]);
                    assertThat(lines.get(i + 1))
                            .as("%s: %s", words[1], response.body())
                            .startsWith("< " + response.statusCode());
                    (response.statusCode() == 200 ? accepted : rejected).addAll(inFlight);
                    inFlight.clear();
                }
            }
        }
    }

    /** Whether the operation has read the member. */
    boolean isRead(String path) {
        return read.contains(path);
    }

    /** Whether any operation has read that value from a member of that enum type. */
    boolean isRead(Shape type, String value) {
        return readValues.contains(type.name() + " " + value);
    }

    /** Whether there were requests with that member or operation, and the operation rejected all of them. */
    boolean isAlwaysRejected(String path) {
        return rejected.contains(path) && !accepted.contains(path);
    }

    private AccessGate observingGate() {
        AccessSettings settings = new AccessSettings(AccessSettings.Mode.REQUIRED, List.of(), List.of(), List.of());
        AccessGate.Parts parts = new AccessGate.Parts(
                () -> settings,
                (head, service) -> received -> Principal.Anonymous.INSTANCE,
                (call, entry) -> {
                    observe(entry.name(), call.request());
                    // The gate has compiled the statements already, to check their ARNs.
                    entry.operation().compile(call.request());
                    return CompletableFuture.completedFuture(null);
                },
                null,
                () -> 1);
        return new AccessGate(
                parts, new RecentDenials(() -> 1), new AuditLog(NOPLogger.NOP_LOGGER, "us-east-1", () -> 1));
    }

    private void observe(String path, Object value) {
        inFlight.add(path);
        if (value instanceof Structure structure) {
            Object[] values =
                    structure.shape().members().stream().map(structure::get).toArray();
            structure.present().forEachRemaining(member -> observe(path + "." + member.name(), values[member.index()]));
            structure.observeReads(member -> recordRead(path, member, values[member.index()]));
        } else if (value instanceof Collection<?> list) {
            list.forEach(element -> observe(path, element));
        } else if (value instanceof Map<?, ?> map) {
            observe(path, map.values());
        }
    }

    private void recordRead(String path, Shape.Member member, Object value) {
        boolean isGeneric = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.anyMatch(frame ->
                        GENERIC_READERS.contains(frame.getDeclaringClass().getSimpleName())));
        if (isGeneric) {
            return;
        }
        read.add(path + "." + member.name());
        if (value instanceof List<?> list) {
            list.forEach(element -> recordValue(member.target().element(), element));
        } else {
            recordValue(member.target(), value);
        }
    }

    private void recordValue(Shape type, Object value) {
        if (value != null && type.constraints().enumeration() != null) {
            readValues.add(type.name() + " " + value);
        }
    }
}
