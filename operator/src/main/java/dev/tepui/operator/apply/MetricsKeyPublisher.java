package dev.tepui.operator.apply;

import dev.tepui.admin.MetricsKey;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.failure.FailureText;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.nodeclient.PoolAccess;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import org.jboss.logging.Logger;

/** Annotates the pods of a shared pool with its {@link MetricsKey}. A change of their template would restart them. */
public final class MetricsKeyPublisher {
    private static final Logger LOG = Logger.getLogger(MetricsKeyPublisher.class);

    private MetricsKeyPublisher() {}

    /** Patches the pods that lack the current key. The next reconciliation retries a failure. */
    public static void publish(StoragePool pool, PoolAccess access, KubernetesClient client) {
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
}
