package dev.tepui.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** The settings for deleting expired items. An absent field takes its default, as in the schema. */
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PoolTimeToLive(
        @Default("1000000")
        @Min(1)
        @Max(1_000_000)
        @JsonPropertyDescription("The maximum number of expired items that the whole pool deletes per second."
                + " Defaults to 1000000, which no pool reaches. A change"
                + " takes effect within seconds, without a restart.")
        Integer sweepRate,

        @Default("false")
        @JsonPropertyDescription("If true, the pool deletes no expired items. Defaults to false. A change takes"
                + " effect within seconds, without a restart.")
        Boolean paused) {

    /** The default number of items deleted per second. */
    public static final int DEFAULT_SWEEP_RATE = 1_000_000;

    public PoolTimeToLive {
        sweepRate = sweepRate == null ? Integer.valueOf(DEFAULT_SWEEP_RATE) : sweepRate;
        paused = Boolean.TRUE.equals(paused);
    }
}
