package dev.tepui.storage.simulation.cluster;

import dev.tepui.admin.TenantEntry;
import dev.tepui.storage.api.access.TestSigner;
import java.util.List;

/** An account of a shared pool, with its root key. */
public enum SimulatedAccount {
    OWNER("000000000000", "platform"),
    RED("111111111111", "team-red"),
    BLUE("222222222222", "team-blue");

    public static final TenantEntry.Limits UNLIMITED = new TenantEntry.Limits(0, 0, 0, 0);

    /** All that the workloads use. */
    private static final List<String> DESTINATIONS =
            List.of("s3://files", "http://*.sinks", "https://dynamodb.us-west-2.amazonaws.com");

    public final String id;
    public final String namespace;

    SimulatedAccount(String id, String namespace) {
        this.id = id;
        this.namespace = namespace;
    }

    /** The content of the members' access file. */
    static String accessFile() {
        return "{'authentication': 'Required', 'keys': [%s], 'tenantKeys': [%s, %s]}"
                .formatted(OWNER.key(), RED.key(), BLUE.key())
                .replace('\'', '"');
    }

    private String key() {
        return "{'account': '%s', 'id': '%s', 'secret': '%s'}".formatted(id, signer().accessKeyId(), signer().secret());
    }

    TestSigner signer() {
        return new TestSigner("AKIA" + name(), "secret of " + namespace, null);
    }

    /** The path of an admin route for this account. */
    String adminPath(String path) {
        return this == OWNER ? path : path.replaceFirst("/v1", "/v1/tenants/uid-" + id);
    }

    /** The entry with which the tenant starts. */
    public TenantEntry entry() {
        return entry(UNLIMITED, DESTINATIONS);
    }

    public TenantEntry entry(TenantEntry.Limits limits, List<String> destinations) {
        return new TenantEntry(id, namespace, "uid-" + id, TenantEntry.State.ACTIVE, limits, destinations);
    }

    public String tableArn(String table) {
        return "arn:aws:dynamodb:us-east-1:" + id + ":table/" + table;
    }
}
