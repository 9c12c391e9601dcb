package dev.tepui.e2e.scenario;

import dev.tepui.e2e.process.MissingPrerequisiteException;
import dev.tepui.e2e.process.Prerequisites;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/** Starts one real cluster for all tests in a run that need it, and adds its state to the report of a failed test. */
final class SharedRealCluster implements ParameterResolver, TestExecutionExceptionHandler {
    /** Prints every part, even if an earlier command fails. The summary of a run shows only the first lines. */
    private static final String DESCRIBE = """
            set +e +o pipefail
            kubectl get storagepools,tables.tepui.dev --all-namespaces -o jsonpath='{range .items[*]}{.kind} \
            {.metadata.name} {.metadata.finalizers} {.status.conditions[?(@.type=="Ready")].message}{"\\n"}{end}' 2>&1
            kubectl logs --namespace tepui-system deployment/tepui-operator 2>&1 | grep -E 'WARN|ERROR' | tail -n 10
            kubectl get pods,pvc,nodes --all-namespaces 2>&1 --no-headers
            kubectl get events --all-namespaces --field-selector type=Warning --no-headers 2>&1 | tail -n 10
            kubectl logs --namespace tepui-system deployment/tepui-operator --tail 10 2>&1
            exit 0""";

    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(SharedRealCluster.class);

    /** The cluster, or the reason why it could not start, so that later tests get the same result immediately. */
    private record Attempt(RealCluster cluster, MissingPrerequisiteException refusal) implements AutoCloseable {
        static Attempt start() {
            try {
                return new Attempt(RealCluster.start(), null);
            } catch (MissingPrerequisiteException e) {
                return new Attempt(null, e);
            }
        }

        @Override
        public void close() {
            if (cluster != null) {
                cluster.close();
            }
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == RealCluster.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Attempt attempt = context.getRoot()
                .getStore(NAMESPACE)
                .computeIfAbsent(Attempt.class, unused -> Attempt.start(), Attempt.class);
        Prerequisites.orSkip(() -> {
            if (attempt.refusal != null) {
                throw attempt.refusal;
            }
        });
        return attempt.cluster;
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        Attempt attempt = context.getRoot().getStore(NAMESPACE).get(Attempt.class, Attempt.class);
        if (attempt == null || attempt.cluster == null) {
            throw failure;
        }
        throw new AssertionError(
                failure.getMessage() + "\nThe state of the cluster:\n" + attempt.cluster.run(DESCRIBE), failure);
    }
}
