package dev.tepui.storage.feature.region.link;

import dev.tepui.storage.model.region.AntiEntropyQuery;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.pool.control.region.RegionLink;
import java.util.concurrent.CompletionStage;

/**
 * Handles requests from other regions: the server side of {@link RegionLink#exchangeHandshake} and
 * {@link RegionLink#ask}. Non-blocking. If a stage fails with an IllegalArgumentException or an exception of
 * {@code placement.Groups}, its message is returned to the other region.
 */
public interface RegionHost {
    /** Receives the handshake of a known peer region and returns this region's. */
    CompletionStage<RegionHandshake> handleHandshake(RegionHandshake handshake);

    /**
     * Executes a request of another region.
     *
     * @param region the requesting region, a known peer
     */
    CompletionStage<RegionRequest.Outcome> handleRequest(String region, RegionRequest demand);

    /** Responds to an anti-entropy query; see {@link RegionLink#compare}. */
    default CompletionStage<AntiEntropyQuery.Response> handleAntiEntropyQuery(
            String region, AntiEntropyQuery question) {
        throw new IllegalArgumentException("this pool does not run anti-entropy");
    }
}
