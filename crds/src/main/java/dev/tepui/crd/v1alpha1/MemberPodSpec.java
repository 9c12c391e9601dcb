package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodDNSConfig;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import java.util.List;
import java.util.Map;

/** The pod spec fields that users may set for members. Each has the same meaning as in a pod. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record MemberPodSpec(
        @JsonPropertyDescription("Affinity rules of the pods. They apply in addition to the node affinity of the"
                + " zone and to the operator's preference for placing members on different nodes.")
        Affinity affinity,

        @JsonPropertyDescription(
                "Controls whether the pods mount the API token of their ServiceAccount. Defaults to false.")
        Boolean automountServiceAccountToken,

        @JsonPropertyDescription("Settings of the only container, `storage-node`. You cannot add containers.")
        List<MemberContainer> containers,

        @JsonPropertyDescription("DNS settings of the pods, in addition to those from `dnsPolicy`.")
        PodDNSConfig dnsConfig,

        @JsonPropertyDescription("The DNS policy of the pods. Kubernetes defaults to `ClusterFirst`.")
        String dnsPolicy,

        @JsonPropertyDescription("Additional entries for `/etc/hosts` in the pods.")
        List<HostAlias> hostAliases,

        @JsonPropertyDescription("The Secrets with the registry credentials for pulling the image.")
        List<LocalObjectReference> imagePullSecrets,

        @JsonPropertyDescription("Labels that a node must have to run a member. They apply to all zones, in addition"
                + " to each zone's own selector.")
        Map<String, String> nodeSelector,

        @JsonPropertyDescription("The PriorityClass of the pods.")
        String priorityClassName,

        @JsonPropertyDescription("The RuntimeClass of the pods.")
        String runtimeClassName,

        @JsonPropertyDescription("The scheduler of the pods. Defaults to the cluster's default scheduler.")
        String schedulerName,

        @JsonPropertyDescription("The security context of the pods. If omitted, members run as user and group 65532,"
                + " or with the first IDs of an OpenShift namespace's ranges. If set, only the IDs that it"
                + " specifies apply, so `{}` lets the cluster"
                + " assign them. Each other field that you set overrides the"
                + " operator's value.")
        PodSecurityContext securityContext,

        @JsonPropertyDescription(
                "The ServiceAccount of the pods. Defaults to the namespace's `default` ServiceAccount.")
        String serviceAccountName,

        @JsonPropertyDescription("Tolerations of the pods, in addition to the pool's `spec.tolerations`.")
        List<Toleration> tolerations,

        @JsonPropertyDescription("Constraints on how the pods are spread across topology domains.")
        List<TopologySpreadConstraint> topologySpreadConstraints) {}
