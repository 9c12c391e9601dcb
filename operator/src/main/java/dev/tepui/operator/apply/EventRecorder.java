package dev.tepui.operator.apply;

import dev.tepui.admin.text.Printable;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.status.Notice;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import org.jboss.logging.Logger;

/**
 * Records notices as Kubernetes Events of a resource. Events are informational, so a failure to record one is ignored.
 */
final class EventRecorder {
    private static final Logger LOG = Logger.getLogger(EventRecorder.class);
    /** The API server rejects longer messages. */
    private static final int MESSAGE_MAX_CHARS = 1024;

    /** The API server keeps 58 characters of a prefix, including its hyphen. */
    private static final int PREFIX_MAX_CHARS = 57;

    private final Clock clock;

    EventRecorder(Clock clock) {
        this.clock = clock;
    }

    void record(KubernetesClient client, HasMetadata about, Notice notice) {
        try {
            client.resource(event(about, notice)).create();
        } catch (KubernetesClientException e) {
            LOG.debugf(e, "cannot record an event reason=%s", notice.reason());
        }
    }

    private Event event(HasMetadata about, Notice notice) {
        String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        String message = Printable.of(notice.message());
        return new EventBuilder()
                .withNewMetadata()
                .withNamespace(about.getMetadata().getNamespace())
                .withGenerateName(namePrefix(about.getMetadata().getName()))
                .endMetadata()
                .withInvolvedObject(reference(about))
                .withType(notice.warning() ? "Warning" : "Normal")
                .withReason(notice.reason())
                .withMessage(message.substring(0, Math.min(MESSAGE_MAX_CHARS, message.length())))
                .withFirstTimestamp(now)
                .withLastTimestamp(now)
                .withCount(1)
                .withReportingComponent(Labels.OPERATOR)
                .withNewSource()
                .withComponent(Labels.OPERATOR)
                .endSource()
                .build();
    }

    /** The API server validates the prefix as a name before it shortens it. */
    static String namePrefix(String name) {
        return name.substring(0, Math.min(name.length(), PREFIX_MAX_CHARS)).replaceAll("[-.]+$", "") + "-";
    }

    private static ObjectReference reference(HasMetadata about) {
        return new ObjectReferenceBuilder()
                .withApiVersion(about.getApiVersion())
                .withKind(about.getKind())
                .withNamespace(about.getMetadata().getNamespace())
                .withName(about.getMetadata().getName())
                .withUid(about.getMetadata().getUid())
                .withResourceVersion(about.getMetadata().getResourceVersion())
                .build();
    }
}
