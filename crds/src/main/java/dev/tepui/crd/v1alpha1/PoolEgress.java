package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The settings of the members' connections to other systems. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolEgress(
        @JsonPropertyDescription("The URL of an HTTP proxy, such as `http://proxy.example.com:3128`. Cluster addresses"
                + " and private IP addresses bypass it. Defaults to direct connections.")
        @Size(max = 512)
        String proxy,

        @JsonPropertyDescription(
                "Further hosts that bypass the proxy: domains with their subdomains, IP addresses and CIDR blocks.")
        @Size(max = 100)
        List<String> noProxy,

        @JsonPropertyDescription("A ConfigMap with PEM-encoded CA certificates that members trust in addition to the"
                + " public CAs. Members reload it without a restart.")
        CaBundleReference caBundleRef) {}
