package dev.tepui.storage.node;

import dev.tepui.storage.api.operation.TableUsageObserver;
import dev.tepui.storage.api.request.CompletedRequest;
import dev.tepui.storage.api.request.RequestObserver;
import dev.tepui.storage.pool.member.membership.ServiceReadiness;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Counts and explains requests, and records that clients reach this node. */
record ServedRequests(ServiceReadiness service, RequestObserver metrics, Consumer<CompletedRequest> diagnostics)
        implements RequestObserver {
    @Override
    public void responded(String operation, String table, String result, long nanos) {
        service.recordRequest(TimeUnit.NANOSECONDS.toMillis(nanos));
        metrics.responded(operation, table, result, nanos);
    }

    @Override
    public TableUsageObserver usage() {
        return metrics.usage();
    }

    @Override
    public void completed(CompletedRequest request) {
        diagnostics.accept(request);
    }
}
