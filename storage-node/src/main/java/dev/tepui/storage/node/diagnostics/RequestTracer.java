package dev.tepui.storage.node.diagnostics;

import dev.tepui.storage.api.request.CompletedRequest;
import dev.tepui.storage.group.store.FailureText;
import dev.tepui.storage.task.Machine;
import dev.tepui.storage.task.Phase;
import dev.tepui.storage.task.Timeline;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.opentelemetry.contrib.awsxray.propagator.AwsXrayPropagator;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports a completed request as spans, if its client has sampled it. The SDK queues a bounded number of spans, and
 * drops the rest. Only a member with a collector loads this class and the SDK. Thread-safe and non-blocking.
 */
public final class RequestTracer implements Consumer<CompletedRequest>, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RequestTracer.class);

    /** The JDK forgets the handlers of a logger that nothing refers to. */
    private static final java.util.logging.Logger SDK_LOG = java.util.logging.Logger.getLogger("io.opentelemetry");

    /** The last valid header wins. */
    private static final List<TextMapPropagator> PROPAGATORS =
            List.of(AwsXrayPropagator.getInstance(), W3CTraceContextPropagator.getInstance());

    private static final TextMapGetter<CompletedRequest> HEADERS =
            (request, name) -> request.headers().apply(name);

    static {
        SDK_LOG.setUseParentHandlers(false);
        SDK_LOG.addHandler(new SdkLogHandler());
    }

    private final SdkTracerProvider provider;
    private final Tracer tracer;
    private final Machine machine;

    /** {@code collector} is an OTLP/HTTP endpoint, with or without {@code /v1/traces}. */
    public RequestTracer(URI collector, String pool, String member, Machine machine) {
        this.machine = machine;
        String traces = collector.toString().replaceFirst("(/v1/traces)?/?$", "/v1/traces");
        provider = SdkTracerProvider.builder()
                .addResource(Resource.builder()
                        .put("service.name", "tepui")
                        .put("service.instance.id", member)
                        .put("tepui.pool", pool)
                        .build())
                .addSpanProcessor(BatchSpanProcessor.builder(OtlpHttpSpanExporter.builder()
                                .setEndpoint(traces)
                                .build())
                        .setScheduleDelay(Duration.ofSeconds(1))
                        .build())
                .build();
        tracer = provider.get("dev.tepui");
    }

    @Override
    public void accept(CompletedRequest request) {
        try {
            trace(request);
        } catch (RuntimeException failure) {
            // The request has been executed, so its response must not change.
            SDK_LOG.log(Level.WARNING, "cannot create spans", failure);
        }
    }

    private static Context parentOf(CompletedRequest request) {
        Context parent = Context.root();
        for (TextMapPropagator propagator : PROPAGATORS) {
            try {
                parent = propagator.extract(parent, request, HEADERS);
            } catch (RuntimeException malformed) {
                LOG.debug("ignoring a malformed trace header requestId={}", request.requestId(), malformed);
            }
        }
        return parent;
    }

    private void trace(CompletedRequest request) {
        Context client = parentOf(request);
        if (!Span.fromContext(client).getSpanContext().isSampled()) {
            return;
        }
        Timeline time = request.timeline();
        long nanos = time.end();
        Instant at = Instant.now().minusNanos(nanos);
        Span server = tracer.spanBuilder(request.operation() + (request.table() == null ? "" : " " + request.table()))
                .setParent(client)
                .setSpanKind(SpanKind.SERVER)
                .setStartTimestamp(at)
                .setAttribute("db.operation.name", request.operation())
                .setAttribute("db.collection.name", request.table())
                .setAttribute("aws.request_id", request.requestId())
                .setAttribute("tepui.result", request.result())
                .setAttribute("tepui.election", time.hasElection())
                .setAttribute(
                        "tepui.pause_millis",
                        Math.min(nanos, machine.pausedNanos(nanos) + time.remotePauseNanos()) / 1_000_000)
                .startSpan();
        if (request.result().equals("InternalServerError") || request.result().equals("ServiceUnavailableException")) {
            server.setStatus(StatusCode.ERROR);
        }
        for (Phase phase : Phase.values()) {
            at = addPhase(server, phase, null, at, time.localNanos(phase));
            if (phase == Phase.FORWARDING) {
                for (Phase remote : Phase.values()) {
                    at = addPhase(server, remote, time.forwardedTo(), at, time.remoteNanos(remote));
                }
            }
        }
        server.end(at);
    }

    /** Returns the end of the phase. */
    private Instant addPhase(Span server, Phase phase, String memberOrNull, Instant start, long nanos) {
        Instant end = start.plusNanos(nanos);
        if (nanos > 0) {
            tracer.spanBuilder(phase.label())
                    .setParent(Context.root().with(server))
                    .setAttribute("tepui.forwarded_to", memberOrNull)
                    .setStartTimestamp(start)
                    .startSpan()
                    .end(end);
        }
        return end;
    }

    @Override
    public void close() {
        provider.shutdown().join(1, TimeUnit.SECONDS);
    }

    /** Passes one of the SDK's messages per minute to the member's log, on one line. */
    static final class SdkLogHandler extends Handler {
        private Instant quietUntil = Instant.MIN;

        @Override
        public synchronized void publish(LogRecord event) {
            if (!event.getInstant().isBefore(quietUntil)) {
                quietUntil = event.getInstant().plus(Duration.ofMinutes(1));
                String reason = event.getThrown() == null ? event.getMessage() : FailureText.of(event.getThrown());
                LOG.warn(
                        "cannot export spans; check spec.otlpEndpoint and the collector reason={}",
                        String.valueOf(reason).replaceAll("[\\s\\p{Cntrl}]+", " "));
            }
        }

        @Override
        public void flush() {
            // Nothing is buffered.
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }
}
