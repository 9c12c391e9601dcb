package dev.tepui.operator;

import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.processing.Controller;
import java.util.stream.Stream;

/**
 * Starts the informers of all controllers before any of them reconciles.
 *
 * <p>If one informer fails in {@link Operator#start}, Java Operator SDK 5.3.2 shuts down the executor of reconciles but
 * leaves the other controllers running. A resource whose reconcile that executor rejects stays marked as in progress,
 * so it is never reconciled again, even after a retry has started the operator. Informers can fail right after an
 * installation, while the API server initializes its caches for the new CRDs.
 */
final class ControllerStartup {
    private ControllerStartup() {}

    /** Retries transient failures, and throws any other. */
    static void run(Operator operator) throws InterruptedException {
        StartupRetry.run(() -> startInformers(operator));
        // Only leader election can still fail, and no controller reconciles before it succeeds.
        StartupRetry.run(operator::start);
    }

    static Stream<Controller<?>> controllers(Operator operator) {
        return operator.getRegisteredControllers().stream().map(controller -> (Controller<?>) controller);
    }

    /** Skips the informers that already run. */
    private static void startInformers(Operator operator) {
        operator.getConfigurationService()
                .getExecutorServiceManager()
                .boundedExecuteAndWaitForAllToComplete(
                        controllers(operator),
                        controller -> {
                            controller.getEventSourceManager().start();
                            return null;
                        },
                        controller ->
                                "informers-" + controller.getConfiguration().getName());
    }
}
