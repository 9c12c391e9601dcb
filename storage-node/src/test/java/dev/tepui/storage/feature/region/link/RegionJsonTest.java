package dev.tepui.storage.feature.region.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.model.pool.Fence;
import dev.tepui.storage.model.region.RegionHandshake;
import dev.tepui.storage.model.region.RegionHandshake.Link;
import dev.tepui.storage.model.region.RegionHandshake.Settings;
import dev.tepui.storage.model.region.RegionHandshake.SharedTable;
import dev.tepui.storage.model.region.RegionRequest;
import dev.tepui.storage.model.region.VersionTimestamp;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests against golden files with the messages that other releases send and must continue to understand. */
class RegionJsonTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/regions");

    private static final RegionHandshake HANDSHAKE = new RegionHandshake(
            "eu-west-1",
            1_764_000_000_125L,
            List.of(
                    new SharedTable(
                            "orders",
                            "id-1",
                            "id S HASH",
                            false,
                            true,
                            Set.of("id-0"),
                            Map.of("us-east-1", new Link("id-2", true), "us-west-2", new Link(null, false)),
                            new Settings(new VersionTimestamp(5, 6, "eu-west-1"), "{}", null, null)),
                    new SharedTable("single", "id-3", "id S HASH", null, true, Set.of(), Map.of(), null)),
            0);

    private static final List<RegionRequest> DEMANDS = List.of(
            new RegionRequest.Create("orders", "{}", List.of("eu-west-1", "us-east-1"), "id-1"),
            new RegionRequest.Name("orders", "us-west-2", true),
            new RegionRequest.Delete("orders"));

    @Test
    void shouldEncodeThatALeavingRegionAwaitsWrites() {
        RegionRequest leave = new RegionRequest.Name("orders", "us-west-2", false, true);

        assertThat(RegionJson.request(Buffer.buffer(RegionJson.write(leave)))).isEqualTo(leave);
    }

    @Test
    void shouldAnnounceKeptTables() {
        RegionHandshake keeping = new RegionHandshake("us-east-1", 8, List.of(), 16, List.of(), Set.of("id-1"));

        assertThat(RegionJson.handshake(Buffer.buffer(RegionJson.write(keeping))))
                .isEqualTo(keeping);
    }

    @Test
    void shouldAnnounceThePoolVersion() {
        RegionHandshake announcing = new RegionHandshake("us-east-1", 8, List.of(), 10);

        assertThat(RegionJson.handshake(Buffer.buffer(RegionJson.write(announcing))))
                .isEqualTo(announcing);
        assertThat(RegionJson.handshake(Buffer.buffer("{\"region\":\"us-east-1\"}"))
                        .poolVersion())
                .isZero();
    }

    @Test
    void shouldRejectAMessageOfTooManyTokens() {
        Buffer body = Buffer.buffer("{\"tables\":[" + "{},".repeat(400_000) + "{}]}");

        assertThatThrownBy(() -> RegionJson.handshake(body)).hasMessageContaining("JSON tokens");
    }

    @Test
    void shouldEncodeAHandshakeLikeTheGoldenFile() throws IOException {
        JsonObject golden = new JsonObject(Files.readString(GOLDEN.resolve("greeting.json")));

        assertThat(new JsonObject(Buffer.buffer(RegionJson.write(HANDSHAKE)))).isEqualTo(golden);
        assertThat(RegionJson.handshake(golden.toBuffer())).isEqualTo(HANDSHAKE);
        golden.getJsonArray("tables").getJsonObject(0).put("later", new JsonObject());
        assertThat(RegionJson.handshake(golden.put("later", 1).toBuffer())).isEqualTo(HANDSHAKE);
    }

    @Test
    void shouldEncodeRequestsLikeTheGoldenFile() throws IOException {
        JsonArray golden = new JsonArray(Files.readString(GOLDEN.resolve("demands.json")));

        for (int i = 0; i < DEMANDS.size(); i++) {
            JsonObject demand = golden.getJsonObject(i);
            assertThat(new JsonObject(Buffer.buffer(RegionJson.write(DEMANDS.get(i)))))
                    .isEqualTo(demand);
            assertThat(RegionJson.request(demand.toBuffer())).isEqualTo(DEMANDS.get(i));
        }
    }

    @Test
    void shouldSendAFenceNextToTheRequest() {
        Fence fence = Fence.of("a request", 2);
        for (RegionRequest demand : DEMANDS) {
            JsonObject sent = new JsonObject(Buffer.buffer(RegionJson.write(demand.fencedBy(fence))));

            assertThat(RegionJson.request(sent.toBuffer())).isEqualTo(new RegionRequest.Fenced(demand, fence));
            sent.remove("fence");
            assertThat(RegionJson.request(sent.toBuffer()))
                    .as("as older releases read it")
                    .isEqualTo(demand);
        }
    }

    /** Any invalid input is rejected with a message. */
    @Test
    void shouldRejectInvalidMessages() {
        for (String body : List.of("", "7", "[]", "{}", "{\"region\": 7, \"tables\": 8}", "{\"tables\": [9]}", "{")) {
            assertThatThrownBy(() -> RegionJson.handshake(Buffer.buffer(body)))
                    .as(body)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageMatching(".*(missing|malformed message).*");
            assertThatThrownBy(() -> RegionJson.request(Buffer.buffer(body)))
                    .as(body)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
