package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;

/** Which other namespaces may use a pool, and within which limits. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolSharing(
        @Required
        @JsonPropertyDescription("Selects the namespaces that may keep tables in the pool. `{}` selects all. A"
                + " namespace that no longer matches loses access, and its data is kept.")
        LabelSelector namespaceSelector,

        @JsonPropertyDescription("The default quota of each tenant. Defaults to no limits.")
        Quota quota,

        @Size(max = 100)
        @JsonPropertyDescription("What the sinks, migrations, imports and exports of each tenant may reach:"
                + " `s3://bucket/folder`, or `http://`, `https://` or `kafka://` with a host and"
                + " an optional port. A host may begin with `*.`, and `{namespace}` stands for the"
                + " tenant. Defaults to none.")
        List<String> allowedDestinations,

        @Size(max = 1000)
        @JsonPropertyDescription("Settings for single namespaces. In the chart's `sharedPool`, a listed namespace"
                + " gets its account even without a Table.")
        List<Tenant> tenants) {

    /** The limits for all tables of a tenant together. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Quota(
            @Min(1) @JsonPropertyDescription("The maximum number of tables.")
            Long tables,

            @JsonPropertyDescription("The size of all items, index entries and retained changes from which writes"
                    + " that add data are rejected, such as `10Gi`.")
            Quantity storage,

            @Min(1) @JsonPropertyDescription("The maximum read capacity units per second.")
            Long readCapacityUnits,

            @Min(1) @JsonPropertyDescription("The maximum write capacity units per second.")
            Long writeCapacityUnits) {}

    /** The settings of one namespace. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Tenant(
            @Required
            @Size(min = 1, max = 63)
            @JsonPropertyDescription("The name of the namespace. It must also match `namespaceSelector`.")
            String namespace,

            @Pattern("^[0-9]{12}$")
            @Size(max = 12)
            @JsonPropertyDescription("The account of the namespace, as 12 digits. The ID of a retired account gives"
                    + " the namespace its data, and an unused ID starts empty. Defaults to a generated"
                    + " ID.")
            String accountID,

            @JsonPropertyDescription("Overrides single fields of the default quota.")
            Quota quota,

            @Size(max = 100) @JsonPropertyDescription("Destinations in addition to those that all tenants may reach.")
            List<String> allowedDestinations) {}
}
