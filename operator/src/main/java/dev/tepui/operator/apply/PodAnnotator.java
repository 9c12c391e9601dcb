package dev.tepui.operator.apply;

import dev.tepui.admin.MetricsKey;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.failure.FailureText;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.nodeclient.PoolAccess;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import org.jboss.logging.Logger;

/** Annotates the pods of members. A change of their template would restart them. */
public final class PodAnnotator {
    private static final Logger LOG = Logger.getLogger(PodAnnotator.class);

    private PodAnnotator() {}

    /** Gives the pods of a shared pool its {@link MetricsKey}. The next reconciliation retries a failure. */
    public static void publishMetricsKey(StoragePool pool, PoolAccess access, KubernetesClient client) {
        String key = MetricsKey.of(access.token());
        String patch = "{\"metadata\":{\"annotations\":{\"" + MetricsKey.ANNOTATION + "\":\"" + key + "\"}}}";
        for (Member member : Member.of(pool)) {
            PodResource resource =
                    client.pods().inNamespace(pool.getMetadata().getNamespace()).withName(member.pod());
            try {
                Pod pod = resource.get();
                if (pod != null
                        && !key.equals(pod.getMetadata().getAnnotations().get(MetricsKey.ANNOTATION))) {
                    resource.patch(PatchContext.of(PatchType.JSON_MERGE), patch);
                }
            } catch (KubernetesClientException e) {
                LOG.warnf("cannot publish the metrics key pod=%s reason=%s", member.pod(), FailureText.of(e));
            }
        }
    }

    /**
     * Triggers an immediate refresh of the members' files. A kubelet takes up to two minutes to refresh them
     * automatically, but syncs a pod immediately when one of its annotations changes.
     */
    static void refreshMountedFiles(StoragePool pool, Instant now, KubernetesClient client) {
        PoolNames names = PoolNames.of(pool);
        String patch = "{\"metadata\":{\"annotations\":{\"" + Annotations.FILES_REFRESHED_AT + "\":\"" + now + "\"}}}";
        for (Member member : Member.of(pool)) {
            String pod = member.pod();
            try {
                client.pods()
                        .inNamespace(names.namespace())
                        .withName(pod)
                        .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
            } catch (KubernetesClientException e) {
                LOG.debugf(e, "cannot refresh mounted files; the next kubelet sync updates them pod=%s", pod);
            }
        }
    }
}
