package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import java.util.List;
import java.util.Objects;

/** The TLS settings of a pool. An absent field takes its default, as in the schema. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolTls(
        @Default("true")
        @JsonPropertyDescription("Controls whether the pool uses TLS. Defaults to true. Without TLS, only a"
                + " NetworkPolicy protects the replication port. A change causes a rolling restart.")
        Boolean enabled,

        @JsonPropertyDescription("A Secret with the server certificate for clients, in the keys `tls.crt`, `tls.key`"
                + " and `ca.crt`, for example from cert-manager. Members reload it without a restart. If"
                + " omitted, the operator issues the certificate. Cannot be combined with `names`.")
        LocalReference secretRef,

        @JsonPropertyDescription("Additional DNS names or IPv4 addresses (subject alternative names) for the"
                + " certificate that the operator issues. The names of the pool's Service are always"
                + " included. Cannot be combined with `secretRef`.")
        List<String> names,

        @Default("Open")
        @JsonPropertyDescription("Controls whether clients may also connect without TLS on port 8000: `Open` or"
                + " `Closed`. Defaults to `Open`. A change causes a rolling restart.")
        String plainPort) {

    /** Applications may connect without TLS. */
    public static final String OPEN = "Open";
    /** Applications must use TLS. */
    public static final String CLOSED = "Closed";

    public PoolTls {
        enabled = !Boolean.FALSE.equals(enabled);
        plainPort = plainPort == null ? OPEN : plainPort;
    }

    /** The settings of a pool, also if its spec has none. */
    public static PoolTls of(StoragePool pool) {
        return Objects.requireNonNullElse(pool.getSpec().tls, new PoolTls(null, null, null, null));
    }

    /** Whether TLS is enabled for a pool. */
    public static boolean isWanted(StoragePool pool) {
        return of(pool).enabled();
    }

    /** Whether a pool requires applications to use TLS. */
    public static boolean isRequired(StoragePool pool) {
        return isWanted(pool) && CLOSED.equals(of(pool).plainPort());
    }
}
