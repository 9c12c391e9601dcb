package dev.tepui.operator.observe;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes the failures that a namespace causes while it is being deleted. */
public final class TerminatingNamespace {
    /** The cause with which the NamespaceLifecycle admission controller rejects new objects in such a namespace. */
    private static final String NAMESPACE_TERMINATING = "NamespaceTerminating";

    private TerminatingNamespace() {}

    /** Whether a failure or one of its causes is due to a terminating namespace. Such a failure is not an error. */
    public static boolean isReasonOf(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
                .filter(KubernetesClientException.class::isInstance)
                .map(cause -> ((KubernetesClientException) cause).getStatus())
                .flatMap(TerminatingNamespace::causes)
                .anyMatch(cause -> NAMESPACE_TERMINATING.equals(cause.getReason()));
    }

    /**
     * Ends a reconciliation that failed for this reason. A retry would fail too, and the SDK would log each failure.
     */
    public static <T extends HasMetadata> ErrorStatusUpdateControl<T> withoutRetry() {
        return ErrorStatusUpdateControl.<T>noStatusUpdate().withNoRetry();
    }

    private static Stream<StatusCause> causes(Status status) {
        return Optional.ofNullable(status).map(Status::getDetails).map(details -> details.getCauses()).stream()
                .flatMap(List::stream);
    }
}
