package dev.tepui.storage.feature.region.link;

import dev.tepui.storage.feature.region.link.RegionPeers.Endpoint;
import dev.tepui.storage.feature.region.link.RegionPeers.Peer;
import dev.tepui.storage.mounted.MountedFiles;
import dev.tepui.storage.mounted.tls.NodeTls;
import dev.tepui.storage.mounted.tls.ReloadingKeyManager;
import dev.tepui.storage.mounted.tls.TlsCredential;
import dev.tepui.storage.task.PeriodicTask;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.wire.http.TrustManagers;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * The certificate that this region presents to other regions, and the list of those peers. Both are reloaded from files
 * while the node runs.
 *
 * <pre>
 * tls.crt, tls.key
 * peers.json  {"peers": [{"region", "endpoint": "host:port", "ca": PEM, null while it is not known}]}
 * </pre>
 *
 * The list may include this region, so that all regions can use the same file.
 */
public final class RegionTls {
    private static final long POLL_MILLIS = 5_000;
    private static final String PEERS = "peers.json";
    private static final Pattern ENDPOINT = Pattern.compile("\\[?([^\\[\\]]+)]?:([0-9]{1,5})");

    private record Files(TlsCredential credential, RegionPeers peers) {
        @Override
        public String toString() {
            return credential + ", " + peers;
        }
    }

    private final String here;
    private final MountedFiles<Files> files;
    private final ReloadingKeyManager key;

    /**
     * Loads the files.
     *
     * @param directory TEPUI_REGIONS_DIR
     * @param here the name of this region
     * @throws IllegalArgumentException if the files are invalid
     */
    public RegionTls(Path directory, String here) {
        this.here = here;
        files = new MountedFiles<>(
                "TEPUI_REGIONS_DIR",
                directory,
                List.of(NodeTls.CERTIFICATE, NodeTls.KEY, PEERS),
                (found, latest) -> new Files(NodeTls.api(found), peers(MountedFiles.content(found, PEERS))));
        key = new ReloadingKeyManager(files.get().credential());
    }

    private RegionPeers peers(byte[] json) {
        try {
            JsonArray peers = new JsonObject(Buffer.buffer(json)).getJsonArray("peers", new JsonArray());
            return new RegionPeers(peers.stream()
                    .map(peer -> peer((JsonObject) peer))
                    .filter(peer -> !peer.region().equals(here))
                    .toList());
        } catch (DecodeException | ClassCastException | NullPointerException garbage) {
            throw new IllegalArgumentException(PEERS + " does not have the expected JSON structure", garbage);
        }
    }

    /** A missing or invalid CA of one region does not affect the other regions. */
    private Peer peer(JsonObject json) {
        String region = json.getString("region");
        Matcher endpoint = ENDPOINT.matcher(json.getString("endpoint"));
        if (region == null || !endpoint.matches()) {
            throw new IllegalArgumentException(
                    PEERS + ": region " + region + " needs an endpoint such as db.example.com:8030");
        }
        Endpoint place = new Endpoint(endpoint.group(1), Integer.parseInt(endpoint.group(2)));
        String cas = json.getString("ca");
        if (cas == null || cas.isBlank()) {
            return new Peer(
                    region,
                    place,
                    null,
                    "there is no CA certificate of " + region + " yet: " + RegionPeers.copyInstruction(region, here));
        }
        try {
            return new Peer(region, place, TrustManagers.of(cas.getBytes(StandardCharsets.UTF_8)), null);
        } catch (Exception unusable) {
            return new Peer(
                    region,
                    place,
                    null,
                    "the CA certificate of " + region + " cannot be used: " + unusable.getMessage());
        }
    }

    /** Starts polling for changed files. */
    public void watch(Scheduler scheduler) {
        PeriodicTask.of("reload-region-tls", POLL_MILLIS, scheduler, this::poll).startNow();
    }

    /** Reloads the files if they have changed. */
    public void poll() {
        Files before = files.get();
        files.poll();
        if (files.get() != before) {
            key.use(files.get().credential());
        }
    }

    /** Returns a key manager that always presents the latest certificate of this region. */
    public X509ExtendedKeyManager key() {
        return key;
    }

    /** Returns the other regions, as listed in the latest files. */
    public RegionPeers peers() {
        return files.get().peers();
    }
}
