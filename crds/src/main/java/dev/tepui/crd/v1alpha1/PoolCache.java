package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** Configures the cache behind a pool's DAX ports. An absent field takes its default, as in the schema. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolCache(
        @Default("true")
        @JsonPropertyDescription(
                "Controls whether the members cache responses. Defaults to true if `cache` is present.")
        Boolean enabled,

        @Default("1000")
        @Min(100)
        @Max(300_000)
        @JsonPropertyDescription("The time within which every write is visible to DAX clients, from 100 to 300000"
                + " milliseconds. Defaults to 1000.")
        Integer maxStalenessMillis) {
    private static final int DEFAULT_STALENESS_MILLIS = 1_000;

    public PoolCache {
        enabled = !Boolean.FALSE.equals(enabled);
        maxStalenessMillis = maxStalenessMillis == null ? DEFAULT_STALENESS_MILLIS : maxStalenessMillis;
    }
}
