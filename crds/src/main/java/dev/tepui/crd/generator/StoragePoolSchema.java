package dev.tepui.crd.generator;

import static dev.tepui.crd.generator.Rule.rule;
import static dev.tepui.crd.generator.SchemaPath.addRules;
import static dev.tepui.crd.generator.SchemaPath.at;
import static dev.tepui.crd.generator.SchemaPath.mapList;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.List;

/** Adds validation rules, list types and defaults to the StoragePool schema. */
final class StoragePoolSchema {

    /** A non-negative Kubernetes quantity. */
    private static final String QUANTITY =
            "^\\+?([0-9]+\\.?[0-9]*|\\.[0-9]+)(n|u|m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei|[eE][+-]?[0-9]+)?$";

    /** A volume size: a number with a unit, or a byte count of at least a million. */
    private static final String VOLUME = "^([0-9]+(\\.[0-9]+)?(Ki|Mi|Gi|Ti|Pi|Ei|k|M|G|T|P|E)|[0-9]{7,})$";

    /** Removing the field and later restoring its original value is allowed. */
    private static final String GROUPS_STAY = "!has(self.spec.replicationGroups)"
            + " || has(oldSelf.spec.replicationGroups)"
            + " && self.spec.replicationGroups == oldSelf.spec.replicationGroups"
            + " || has(oldSelf.status.initialReplicationGroups)"
            + " && self.spec.replicationGroups == oldSelf.status.initialReplicationGroups";

    private static final String TLS = "spec.tls";
    private static final long NAMES_MAX = 32L;
    private static final long NAME_MAX_CHARS = 253L;
    private static final String ENCRYPTION = "spec.encryption";
    private static final String PEERS = "spec.peers";
    private static final long PEERS_MAX = 16L;
    /** A host name and a port. */
    private static final long ENDPOINT_MAX_CHARS = 260L;

    private static final String HOST =
            "([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?([.][A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?)*"
                    + "|\\\\[[0-9A-Fa-f:.]+\\\\])";
    /** 1 to 65535. */
    private static final String PORT =
            "([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]" + "|6553[0-5])";

    private StoragePoolSchema() {}

    static void refine(JSONSchemaProps root) {
        listsAndDefaults(root);
        quantities(root);
        names(root);
        members(root);
        fieldsOfAFormedPool(root);
        migrationSources(root);
        TemplateSchema.refine(root);
        refinePeers(root);
        SharingSchema.refine(root);
        ObjectStoreSchema.refine(root);
        refineTls(root);
        refineEncryption(root);
    }

    private static void migrationSources(JSONSchemaProps root) {
        JSONSchemaProps source =
                at(root, "spec.allowedMigrationSources").getItems().getSchema();
        source.setMaxLength(320L);
        addRules(
                source,
                rule(
                        "self.matches('^([*]|[a-z0-9-]+/([A-Za-z0-9_.-]+|[A-Za-z0-9_.-]*[*]))$')",
                        "an allowed migration source must be region/table, region/prefix* or *"));
    }

    private static void listsAndDefaults(JSONSchemaProps root) {
        // Atomic, so that a server-side apply replaces the zones instead of merging them.
        at(root, "spec.zones").setXKubernetesListType("atomic");
        SchemaPath.mapList(at(root, "status.zones"), "name");
        SchemaPath.mapList(at(root, "status.autoscaling.signals"), "name");
        at(root, "spec.zones[].nodeSelector").setXKubernetesMapType("atomic");
        at(root, "spec.tolerations").setXKubernetesListType("atomic");
        SchemaPath.mapList(at(root, "spec.resources.claims"), "name");
        at(root, "spec.resources.claims[]").setRequired(List.of("name"));
        at(root, "spec.storage.whenScaled").setEnum(SchemaPath.enumOf("Retain", "Delete"));
        at(root, "spec.storage.whenLost").setEnum(SchemaPath.enumOf("Rebuild", "Wait"));
        at(root, "spec.maintenanceWindows").setXKubernetesListType("atomic");
        at(root, "spec.maintenanceWindows").setMaxItems(32L);
        at(root, "spec.maintenanceWindows[].days").setXKubernetesListType("set");
        at(root, "spec.maintenanceWindows[].days").setMaxItems(7L);
        at(root, "spec.maintenanceWindows[].days[]")
                .setEnum(SchemaPath.enumOf(
                        "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"));
        at(root, "spec.maintenanceWindows[].timeZone").setMaxLength(64L);
        // A StatefulSet accepts any string as image, but could then create none of its pods.
        at(root, "spec.image").setPattern("^\\S+$");
        at(root, "spec.imagePullPolicy").setEnum(SchemaPath.enumOf("Always", "IfNotPresent", "Never"));
        at(root, "spec.authentication").setEnum(SchemaPath.enumOf("None", "Observe", "Required"));
        at(root, "spec.audit").setEnum(SchemaPath.enumOf("None", "Tables", "Items"));
        at(root, "spec.storage").setDefault(JsonNodeFactory.instance.objectNode());
        at(root, "spec.timeToLive").setDefault(JsonNodeFactory.instance.objectNode());
        at(root, "spec.resources").setDefault(defaultResources());
        at(root, "spec.zones").setMinItems(1L);
        at(root, "spec.zones").setMaxItems(5L);
        at(root, "status.membership.zones").setMaxItems(5L);
    }

    /** Quantities may also be numbers, to which a pattern does not apply. */
    private static void quantities(JSONSchemaProps root) {
        for (String path : List.of("spec.resources.limits", "spec.resources.requests")) {
            at(root, path).getAdditionalProperties().getSchema().setPattern(QUANTITY);
        }
        for (String path : List.of("spec.sharing.quota.storage", "spec.sharing.tenants[].quota.storage")) {
            // A rule for each tenant would exceed the API server's cost budget.
            at(root, path).setPattern(VOLUME);
            at(root, path).setMinimum(1e6);
        }
        for (String path : List.of("spec.storage.size", "spec.storage.growth.limit")) {
            at(root, path).setPattern(VOLUME);
            addRules(
                    at(root, path),
                    rule(
                            "type(self) != int || self >= 1000000",
                            "A size without a unit is in bytes and must be at least 1000000. Add a unit,"
                                    + " such as 10Gi"));
        }
    }

    private static JsonNode defaultResources() {
        ObjectNode resources = JsonNodeFactory.instance.objectNode();
        resources.putObject("requests").put("memory", "1Gi");
        resources.putObject("limits").put("memory", "1Gi");
        return resources;
    }

    /** The names of Services and StatefulSets are made from the pool's and its zones' names. */
    private static void names(JSONSchemaProps root) {
        addRules(
                root,
                rule(
                        "size(self.metadata.name) <= 40"
                                + " && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",
                        "The name of a pool must start with a letter and have at most 40 lower-case letters, digits"
                                + " and hyphens, because it is used in Service names"),
                rule(
                        "!self.metadata.name.endsWith('-members')",
                        "The name of a pool must not end with -members, because that suffix is reserved for the"
                                + " headless Service of a pool"),
                rule(
                                "self.spec.zones.all(z, size(self.metadata.name) + size(z.name) <= 50)",
                                "The pool name and each zone name must have at most 50 characters together, because"
                                        + " they form the name of a StatefulSet. Shorten one of them")
                        .pointingAt("spec.zones"));
    }

    private static void members(JSONSchemaProps root) {
        addRules(
                at(root, "spec.zones"),
                rule(
                        "size(self) in [1, 3, 5]",
                        "A pool must have 1, 3 or 5 zones. With an even number, the loss of half the zones would"
                                + " cause a loss of quorum"),
                rule("self.all(z, self.exists_one(other, other.name == z.name))", "Zone names must be unique"));
        addRules(
                at(root, "spec.autoscaling"),
                rule("self.minCells <= self.maxCells", "minCells must be less than or equal to maxCells"),
                rule("!has(self.zones) || has(self.selfManaged) && self.selfManaged", "zones requires selfManaged"));
        addRules(
                at(root, "spec.egress.proxy"),
                rule(
                        "self.matches('^http://([A-Za-z0-9.-]+|[[][0-9A-Fa-f:]+[]]):[0-9]{1,5}/?$')",
                        "proxy must be http://host:port, without credentials"));
        at(root, "spec.egress.noProxy[]").setMaxLength(253L);
        addRules(
                at(root, "spec.egress.noProxy[]"),
                rule(
                        "self.matches('^([*][.])?[A-Za-z0-9_.-]+$|^[0-9.]+/(3[0-2]|[12]?[0-9])$"
                                + "|^[0-9A-Fa-f]*:[0-9A-Fa-f:]+(/(12[0-8]|1[01][0-9]|[0-9]{1,2}))?$')",
                        "an entry must be one domain, IP address or CIDR block, without a scheme or a port"));
        addRules(
                at(root, "spec.resources"),
                rule(
                        "has(self.limits) && 'memory' in self.limits",
                        "limits.memory must be set, because a member sizes its heap and caches from it"));
        at(root, "spec.resources.limits").setMaxProperties(32L);
        at(root, "spec.resources.requests").setMaxProperties(32L);
    }

    /**
     * Rules for fields that may be corrected until the operator starts to bootstrap the pool. The pool ID is written to
     * the status before that. Only root rules can access the status, which a spec update leaves unchanged.
     */
    private static void fieldsOfAFormedPool(JSONSchemaProps root) {
        at(root, "spec.storage.storageClassName").setMaxLength(253L);
        String open = "!has(oldSelf.status) || !has(oldSelf.status.poolID) || ";
        // The operator must have recorded what it changes from.
        String recorded = open + "has(oldSelf.status.membership) || ";
        addRules(
                root,
                rule(
                                recorded + "self.spec.zones == oldSelf.spec.zones",
                                "zones cannot change while the pool bootstraps. Retry when status.membership appears")
                        .pointingAt("spec.zones"),
                rule(
                                open + "!has(oldSelf.status.membership) || self.spec.zones == oldSelf.spec.zones"
                                        + " || self.spec.zones.all(z, oldSelf.status.membership.zones.all(o,"
                                        + " o.name != z.name || has(o.nodeSelector) == has(z.nodeSelector)"
                                        + " && (!has(z.nodeSelector) || o.nodeSelector == z.nodeSelector)))",
                                "The nodeSelector of a zone that holds data cannot change. Keep it as it is in"
                                        + " status.membership.zones, even if it is {}. Or give the zone a new name,"
                                        + " and the pool moves its data there")
                        .pointingAt("spec.zones"),
                rule(
                                open + GROUPS_STAY,
                                "replicationGroups is immutable after the pool has bootstrapped: it sets only the"
                                        + " initial number of groups. Remove the field, or set it to"
                                        + " status.initialReplicationGroups")
                        .pointingAt("spec.replicationGroups"),
                rule(
                                open + "self.spec.region == oldSelf.spec.region",
                                "region is immutable after the pool has bootstrapped: it is part of the ARN of every"
                                        + " table. Restore the previous value, or create a new pool")
                        .pointingAt("spec.region"),
                rule(
                                recorded + "has(self.spec.storage.storageClassName)"
                                        + " == has(oldSelf.spec.storage.storageClassName)"
                                        + " && (!has(self.spec.storage.storageClassName)"
                                        + " || self.spec.storage.storageClassName"
                                        + " == oldSelf.spec.storage.storageClassName)",
                                "storageClassName cannot change while the pool bootstraps. Retry when"
                                        + " status.membership appears")
                        .pointingAt("spec.storage.storageClassName"));
    }

    /** Adds validation rules for the TLS settings of a StoragePool. */
    private static void refineTls(JSONSchemaProps root) {
        at(root, TLS + ".plainPort").setEnum(SchemaPath.enumOf("Open", "Closed"));
        at(root, TLS + ".names").setXKubernetesListType("set");
        at(root, TLS + ".names").setMaxItems(NAMES_MAX);
        at(root, TLS + ".names[]").setMaxLength(NAME_MAX_CHARS);
        addRules(
                at(root, TLS + ".names[]"),
                rule(
                        "self.matches('^([*][.])?[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')",
                        "A name must be a lower-case DNS name, optionally starting with '*.', or an IPv4 address,"
                                + " without a scheme, a port or a path"));
        addRules(
                at(root, TLS),
                rule(
                        "!has(self.secretRef) || !has(self.names) || size(self.names) == 0",
                        "names and secretRef are mutually exclusive: names applies only to the certificate that the"
                                + " operator issues. Remove names, and add them to your own certificate"));
    }

    /** Adds validation rules for the encryption settings of a StoragePool. */
    private static void refineEncryption(JSONSchemaProps root) {
        addRules(
                root,
                rule(
                                "!has(oldSelf.status) || !has(oldSelf.status.poolID)"
                                        + " || !has(oldSelf.spec.encryption) || has(self.spec.encryption)",
                                "encryption cannot be removed after the pool has bootstrapped: the members need the"
                                        + " keys to read their files. For unencrypted data, export the tables or copy"
                                        + " them to another pool")
                        .pointingAt("spec"));
        addRules(
                at(root, ENCRYPTION),
                rule("!has(self.vault) || !has(self.kms)", "vault and kms are mutually exclusive: remove one of them"));
        for (String url : List.of(ENCRYPTION + ".vault.address", ENCRYPTION + ".kms.endpoint")) {
            addRules(
                    at(root, url),
                    rule(
                            "self.matches('^https?://[^/?#@\\\\s]+/?$')",
                            "must be an http or https URL with only a host and an optional port: remove any"
                                    + " credentials, path, query or fragment"));
        }
        for (String name : List.of("key", "role", "transitPath", "loginPath", "namespace")) {
            addRules(
                    at(root, ENCRYPTION + ".vault." + name),
                    rule(
                            "self.matches('^[A-Za-z0-9_.-]+(/[A-Za-z0-9_.-]+)*$')",
                            name + " may contain only letters, digits, dots, hyphens and underscores, with"
                                    + " single slashes between path segments"));
        }
        addRules(
                at(root, ENCRYPTION + ".kms.keyARN"),
                rule(
                        "self.matches('^arn:aws[a-z-]*:kms:[a-z0-9-]+:[0-9]+:(key|alias)/[A-Za-z0-9/_-]+$')",
                        "keyARN must be the ARN of a KMS key or alias, such as"
                                + " arn:aws:kms:eu-central-1:111122223333:alias/tepui"));
    }

    /** Adds validation rules for the region of a StoragePool and for its peers. */
    private static void refinePeers(JSONSchemaProps root) {
        region(at(root, "spec.region"));
        region(at(root, PEERS + "[].region"));
        mapList(at(root, PEERS), "region");
        at(root, PEERS).setMaxItems(PEERS_MAX);
        at(root, PEERS + "[].endpoint").setMaxLength(ENDPOINT_MAX_CHARS);
        addRules(
                at(root, PEERS + "[].endpoint"),
                rule(
                        "self.matches('^" + HOST + ":" + PORT + "$')",
                        "endpoint must be host:port without a scheme or a path, such as tepui.eu.example.com:8030"));
        mapList(at(root, "status.regions"), "region");
        at(root, "spec.regionServiceTemplate.spec.type")
                .setDescription("The type of the Service: `ClusterIP`, `NodePort` or `LoadBalancer`."
                        + " Defaults to `LoadBalancer`.");
        at(root, "spec.regionServiceTemplate.spec.loadBalancerSourceRanges")
                .setDescription("The client CIDRs that may connect to the load balancer, if the provider supports this."
                        + " Members reject connections without a peer's certificate in any case.");
    }

    private static void region(JSONSchemaProps region) {
        region.setPattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$");
        region.setMaxLength(32L);
    }
}
