package dev.tepui.storage.api.operation;

import dev.tepui.storage.model.region.ItemBatch;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.pool.control.region.RegionContact;
import dev.tepui.storage.pool.control.region.RegionLink;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A link to other regions for a pool whose peers are added after its creation. */
public final class DeferredRegionLink implements RegionLink {
    private volatile RegionLink link = RegionLink.NONE;

    /** Connects the pool to other regions. */
    public void connect(RegionLink wanted) {
        link = wanted;
    }

    @Override
    public String here() {
        return link.here();
    }

    @Override
    public List<String> others() {
        return link.others();
    }

    @Override
    public RegionContact contact(String region) {
        return link.contact(region);
    }

    @Override
    public CompletionStage<ItemBatch.Outcome> send(String region, ItemBatch batch) {
        return link.send(region, batch);
    }

    @Override
    public CompletionStage<RegionHandshake> exchangeHandshake(String region, RegionHandshake handshake) {
        return link.exchangeHandshake(region, handshake);
    }

    @Override
    public CompletionStage<RegionRequest.Outcome> ask(String region, RegionRequest demand) {
        return link.ask(region, demand);
    }
}
