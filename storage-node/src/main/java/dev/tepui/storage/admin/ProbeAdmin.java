package dev.tepui.storage.admin;

import dev.tepui.storage.metrics.TenantLabels;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.pool.member.membership.Readiness;
import dev.tepui.storage.pool.member.membership.ServiceReadiness;
import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exporter.common.TextFormat;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Serves the kubelet's probes and the Prometheus metrics, which need no token. Only a scrape with the metrics key gets
 * the series of tenants.
 *
 * @param scrapes collects the metrics, which may block
 * @param readiness whether the node is ready in every respect
 * @param service whether the Service should send clients to this node
 * @param failures the failures that only a restart can fix; empty if there are none
 */
public record ProbeAdmin(
        Executor scrapes,
        Supplier<Readiness> readiness,
        ServiceReadiness service,
        Supplier<List<String>> failures,
        CollectorRegistry metrics,
        Supplier<Tenants> tenants) {
    /** Adds its routes. */
    public void register(AdminRoutes routes, AdminToken token) {
        routes.addNodeRoute("GET /live", request -> probe("live", failures.get()));
        routes.addNodeRoute(
                "GET /ready",
                request -> probe("ready", service.of(readiness.get()).reasons()));
        routes.addNodeRoute("GET /metrics", request -> {
            service.recordRequest(0);
            boolean seesTenants = token.acceptsMetricsKey(request.queryParameter("key"));
            return CompletableFuture.supplyAsync(() -> scrape(seesTenants), scrapes);
        });
    }

    private static CompletionStage<AdminResponse> probe(String success, List<String> problems) {
        return CompletableFuture.completedFuture(
                problems.isEmpty()
                        ? AdminResponse.text(200, "text/plain", success + "\n")
                        : AdminResponse.text(503, "text/plain", String.join("\n", problems) + "\n"));
    }

    private AdminResponse scrape(boolean seesTenants) {
        StringWriter text = new StringWriter();
        List<Collector.MetricFamilySamples> families = Collections.list(metrics.metricFamilySamples());
        families.replaceAll(seesTenants ? new TenantLabels(tenants.get())::present : TenantLabels::withoutTenants);
        try {
            TextFormat.write004(text, Collections.enumeration(families));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return AdminResponse.text(200, TextFormat.CONTENT_TYPE_004, text.toString());
    }
}
