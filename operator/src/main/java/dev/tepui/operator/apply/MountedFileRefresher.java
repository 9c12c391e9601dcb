package dev.tepui.operator.apply;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.naming.Annotations;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import org.jboss.logging.Logger;

/** Makes kubelets refresh the files that members mount from Secrets. */
final class MountedFileRefresher {
    private static final Logger LOG = Logger.getLogger(MountedFileRefresher.class);

    private MountedFileRefresher() {}

    /**
     * Triggers an immediate refresh of the members' files. A kubelet takes up to two minutes to refresh them
     * automatically, but syncs a pod immediately when one of its annotations changes.
     */
    static void refresh(StoragePool pool, Instant now, KubernetesClient client) {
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
