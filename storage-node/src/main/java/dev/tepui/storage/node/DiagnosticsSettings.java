package dev.tepui.storage.node;

import dev.tepui.storage.api.request.CompletedRequest;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.node.diagnostics.RequestTracer;
import dev.tepui.storage.node.diagnostics.SlowRequestLog;
import dev.tepui.storage.task.Machine;
import java.net.URI;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The settings of the slow-request log and of tracing.
 *
 * @param collector null without tracing
 */
public record DiagnosticsSettings(long slowMillis, URI collector) {
    static DiagnosticsSettings from(Configuration.Reader read) {
        return new DiagnosticsSettings(
                read.number("TEPUI_SLOW_REQUEST_MILLIS", 100, 0, 60_000),
                read.url("TEPUI_OTLP_ENDPOINT", "http", "https"));
    }

    Consumer<CompletedRequest> open(
            String pool, String member, Machine machine, ShutdownSequence closing, Supplier<Tenants> tenants) {
        SlowRequestLog log = new SlowRequestLog(slowMillis, machine, tenants);
        return collector == null ? log : log.andThen(closing.add(new RequestTracer(collector, pool, member, machine)));
    }
}
