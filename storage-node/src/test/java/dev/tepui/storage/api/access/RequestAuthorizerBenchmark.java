package dev.tepui.storage.api.access;

import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.pool.control.provisioning.AccessReviews;
import dev.tepui.storage.simulation.VirtualTime;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures the authorization of a request by a ServiceAccount whose permissions are cached. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 3, time = 1)
public class RequestAuthorizerBenchmark {
    private static final String GET = "{\"TableName\": \"orders\", \"Key\": {\"customer\": {\"S\": \"ada\"}}}";
    private static final String SELECT = "{\"Statement\": \"SELECT total FROM orders WHERE customer = 'ada'\"}";

    /** The operation that is called. */
    @Param({"GetItem", "ExecuteStatement"})
    public String operation = "GetItem";

    private final RequestAuthorizer permissions = permissions();

    private static RequestAuthorizer permissions() {
        VirtualTime time = new VirtualTime();
        AccessReviews operator = (user, grants) -> CompletableFuture.completedFuture(List.of(true));
        Catalogue catalogue = Requests.catalogue(null);
        GrantCache rights = new GrantCache(
                operator,
                new PeerGrantExchange(List::of, null),
                time,
                new GrantCacheFile(Path.of("none"), () -> 0, time, task -> {}));
        return new RequestAuthorizer(rights, () -> catalogue, () -> null, "us-east-1", () -> 0);
    }

    private Call call;
    private Operations.Entry entry;

    /** The request is already parsed, as it is when the operation starts. */
    @Benchmark
    public CompletionStage<?> permit() {
        if (call == null) {
            call = Requests.call(
                    Requests.account("shop", "web", null), operation, operation.equals("GetItem") ? GET : SELECT);
            entry = new Operations.Entry(operation, operation, Requests.MODEL.input(operation), null, "us-east-1");
        }
        return permissions.permit(call, entry);
    }
}
