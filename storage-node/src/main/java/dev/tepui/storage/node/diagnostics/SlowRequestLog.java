package dev.tepui.storage.node.diagnostics;

import dev.tepui.storage.api.request.CompletedRequest;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.task.Machine;
import dev.tepui.storage.task.Phase;
import dev.tepui.storage.task.Timeline;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs slow requests for items and stream records. The kubectl plugin parses the lines, so keep their keys. */
public final class SlowRequestLog implements Consumer<CompletedRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(SlowRequestLog.class);

    /** Other operations wait for the operator or the object store by design. */
    private static final Pattern OPERATIONS =
            Pattern.compile("(Batch|Transact)\\w+|\\w+Item|Execute\\w+|Query|Scan|SearchVectors|GetRecords");

    private final long thresholdNanos;
    private final Machine machine;
    private final Supplier<Tenants> tenants;
    private final SlowRequestSampler sampler = new SlowRequestSampler();

    /** A threshold of 0 disables the log. */
    public SlowRequestLog(long thresholdMillis, Machine machine, Supplier<Tenants> tenants) {
        this.tenants = tenants;
        thresholdNanos = thresholdMillis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(thresholdMillis);
        this.machine = machine;
    }

    @Override
    public void accept(CompletedRequest request) {
        long nanos = request.timeline().end();
        if (nanos >= thresholdNanos && OPERATIONS.matcher(request.operation()).matches()) {
            sampler.select(request.table(), nanos, machine.epochMillis())
                    .ifPresent(omitted -> LOG.info("slow request {} omitted={}", describe(request, nanos), omitted));
        }
    }

    private String describe(CompletedRequest request, long nanos) {
        Timeline time = request.timeline();
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put(
                "table",
                Optional.ofNullable(request.table())
                        .flatMap(tenants.get()::displayName)
                        .orElse(request.table()));
        facts.put("operation", request.operation());
        facts.put("result", request.result());
        facts.put("totalMillis", millis(nanos));
        facts.put(
                "phase",
                Collections.max(
                                List.of(Phase.values()),
                                Comparator.comparingLong(phase -> time.localNanos(phase) + time.remoteNanos(phase)))
                        .label());
        Stream.of(Phase.values()).forEach(phase -> facts.put(phase.label() + "Millis", millis(time.localNanos(phase))));
        facts.put("pauseMillis", millis(Math.min(nanos, machine.pausedNanos(nanos))));
        facts.put("election", time.hasElection());
        facts.put("forwardedTo", time.forwardedTo());
        Stream.of(Phase.values())
                .forEach(phase -> facts.put(phase.label() + "RemoteMillis", millis(time.remoteNanos(phase))));
        facts.put("pauseRemoteMillis", millis(time.remotePauseNanos()));
        facts.put("requestBytes", request.requestBytes());
        facts.put("responseBytes", request.responseBytes());
        Principal principal = request.caller().principal();
        facts.put("caller", principal instanceof Principal.ServiceAccount account ? account.user() : principal.arn());
        facts.put("address", request.caller().address());
        facts.put("requestId", request.requestId());
        facts.values().removeIf(Objects::isNull);
        return facts.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    /** Null if it rounds to 0. */
    private static Long millis(long nanos) {
        long rounded = Math.round(nanos / 1e6);
        return rounded == 0 ? null : rounded;
    }
}
