package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tepui.testing.Slow;

/** Runs the defaults in namespaces with OpenShift's range of user IDs, and with a ResourceQuota. */
class RealRestrictedNamespaceTest {
    /** Like the security context constraint restricted-v2, except that it assigns no IDs to a pod that has none. */
    private static final String POLICY = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: uid-range}
            spec:
              matchConstraints:
                resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
              variables:
              - name: first
                expression: int(namespaceObject.metadata.annotations['openshift.io/sa.scc.uid-range'].split('/')[0])
              validations:
              - expression: >-
                  [object.spec.?securityContext.?runAsUser, object.spec.?securityContext.?fsGroup]
                  .map(id, id.orValue(variables.first) - variables.first).all(offset, offset >= 0 && offset < 10000)
                message: the IDs are outside the range of the namespace
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: uid-range}
            spec:
              policyName: uid-range
              validationActions: [Deny]
              matchResources: {namespaceSelector: {matchLabels: {uid-range: enforced}}}
            """;

    private static final String QUOTA = """
            apiVersion: v1
            kind: ResourceQuota
            metadata: {name: members}
            spec: {hard: {pods: "4"}}
            """;

    @Slow
    @KubernetesTest
    void shouldRunAndUpgradeWithinTheRangeAndTheQuota(RealCluster cluster) throws InterruptedException {
        RealPool pool = new RealPool(cluster, "restricted");
        cluster.run("kubectl create namespace restricted");
        cluster.apply("default", POLICY);
        try {
            cluster.run("kubectl annotate namespace restricted tepui-system"
                    + " openshift.io/sa.scc.uid-range=1000650000/10000");
            cluster.run("kubectl label namespace restricted tepui-system uid-range=enforced");
            await().atMost(RealPool.PATIENCE)
                    .untilAsserted(() -> assertThatThrownBy(
                                    () -> pool.kubectl("run other --image=none --dry-run=server --overrides='{\"spec\":"
                                            + " {\"securityContext\": {\"runAsUser\": 65532}}}'"))
                            .hasMessageContaining("outside the range"));
            cluster.killOperator();
            cluster.apply(
                    "restricted",
                    String.join("---\n", QUOTA, Manifests.credentials("default"), Manifests.table("orders")));
            pool.kubectl("wait --for=condition=Ready --timeout=180s table.tepui.dev/orders");
            assertThat(pool.all("pods", "spec.securityContext.fsGroup")).isEqualTo("1000650000 1000650000 1000650000");

            pool.serveDuring(() -> upgradeWhileGrowthIsBlocked(pool));
        } finally {
            cluster.run("kubectl delete validatingadmissionpolicy,validatingadmissionpolicybinding uid-range");
        }
    }

    /** The quota admits one of the three new members, which must not take the place of a member that restarts. */
    private static void upgradeWhileGrowthIsBlocked(RealPool pool) {
        pool.awaitSettled();
        pool.kubectl("scale storagepool default --replicas=2");
        pool.kubectl("wait storagepool/default --timeout=4m --for=condition=GrowthBlocked");
        pool.awaitMessage("exceeded quota");
        pool.awaitMessage("tepui.dev/autoscale-from=2");

        pool.patch("podAnnotations: {release: next}");
        await().atMost(RealPool.PATIENCE)
                .until(() -> pool.kubectl("get pods --ignore-not-found default-a-0 default-b-0 default-c-0 -o"
                                + " jsonpath='{.items[*].metadata.annotations.release}'")
                        .equals("next next next"));
        pool.kubectl("scale storagepool default --replicas=1");
        pool.awaitSettled();
    }
}
