package dev.tepui.storage.pool.control.region;

import dev.tepui.storage.model.region.AntiEntropyQuery;
import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.task.OperationalException;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The port for calling the pools of other regions. Any node there accepts any request. Non-blocking. Stages fail with
 * {@link UnreachableException} if there is no response, in which case the request may or may not have arrived.
 */
public interface RegionLink {
    /** A pool without other regions. */
    RegionLink NONE = new RegionLink() {
        @Override
        public String here() {
            return null;
        }

        @Override
        public List<String> others() {
            return List.of();
        }

        @Override
        public CompletionStage<ItemBatch.Outcome> send(String region, ItemBatch batch) {
            throw new IllegalArgumentException("there is no region " + region);
        }

        @Override
        public CompletionStage<RegionHandshake> exchangeHandshake(String region, RegionHandshake handshake) {
            throw new IllegalArgumentException("there is no region " + region);
        }

        @Override
        public CompletionStage<RegionRequest.Outcome> ask(String region, RegionRequest demand) {
            throw new IllegalArgumentException("there is no region " + region);
        }
    };

    /** Returns the region of this pool; null if it has no peer regions. */
    String here();

    /** Returns the peer regions that the pool's resource lists. They may change at any time. */
    List<String> others();

    /** Returns this node's view of another region. Non-blocking. */
    default RegionContact contact(String region) {
        return RegionContact.unknown(region);
    }

    /** Sends items. Completes when the winning versions are durable in that region. */
    CompletionStage<ItemBatch.Outcome> send(String region, ItemBatch batch);

    /** Sends this region's handshake and returns that of the other region. */
    CompletionStage<RegionHandshake> exchangeHandshake(String region, RegionHandshake handshake);

    /** Executes a request in the other region. */
    CompletionStage<RegionRequest.Outcome> ask(String region, RegionRequest demand);

    /** Sends an anti-entropy query about a table to the other region. */
    default CompletionStage<AntiEntropyQuery.Response> compare(String region, AntiEntropyQuery question) {
        throw new IllegalArgumentException("there is no region " + region);
    }

    /** Forwards a client's API request to the region for which it is signed. */
    default CompletionStage<ForwardedRequest.Response> forward(String region, ForwardedRequest request) {
        throw new IllegalArgumentException("there is no region " + region);
    }

    /** The region did not respond, or its response was unexpected. The message is human-readable. */
    final class UnreachableException extends OperationalException {
        /** Creates the exception without a stack trace, since the fault is not local. */
        public UnreachableException(String message) {
            super(message);
        }
    }
}
