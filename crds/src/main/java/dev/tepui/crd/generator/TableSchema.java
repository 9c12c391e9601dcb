package dev.tepui.crd.generator;

import static dev.tepui.crd.generator.Rule.rule;
import static dev.tepui.crd.generator.SchemaPath.addRules;
import static dev.tepui.crd.generator.SchemaPath.at;
import static dev.tepui.crd.generator.SchemaPath.mapList;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Adds validation rules to the Table schema: the constraints of CreateTable, with DynamoDB's messages where they are
 * known. The schema itself bounds lengths, which also bounds the cost of the rules.
 */
final class TableSchema {

    /** The prefix of most of DynamoDB's validation messages. */
    static final String INVALID = "One or more parameter values were invalid: ";

    static final String NAME_TEXT =
            "Invalid table/index name.  Table/index names must be between 3 and 255 characters long, and may contain"
                    + " only the characters a-z, A-Z, 0-9, '_', '-', and '.'";
    static final String NAME_RULE = "size(self) >= 3 && self.matches('^[a-zA-Z0-9_.-]+$')";

    /** True for a table with provisioned capacity, which is what a table without billingMode has. */
    static final String PROVISIONED = "(!has(self.billingMode) || self.billingMode == 'PROVISIONED')";

    /** True if an index's projection is unchanged. Its attributes are a set, so their order is irrelevant. */
    static final String SAME_PROJECTION =
            "(has(self.projectionType) ? self.projectionType : '') == (has(oldSelf.projectionType)"
                    + " ? oldSelf.projectionType : '') && (has(self.nonKeyAttributes) ? self.nonKeyAttributes : [])"
                    + " == (has(oldSelf.nonKeyAttributes) ? oldSelf.nonKeyAttributes : [])";

    private TableSchema() {}

    /** Returns the message about an immutable index field and its remedy, to be appended to the field's name. */
    static String remedy(String index, String list) {
        return " of a " + index
                + " is immutable. To change it, remove the index from " + list
                + ", apply the manifest, and add the index again";
    }

    static void refine(JSONSchemaProps root) {
        lists(root);
        names(root);
        addRules(at(root, "spec.keySchema"), twoElementKey());
        addRules(
                at(root, "spec.keySchema"),
                rule(
                        "self == oldSelf",
                        "keySchema is immutable: the primary key of a table cannot change."
                                + " Create a new table instead"));
        KeyAttributeSchema.refine(root);
        localSecondaryIndexes(root);
        globalSecondaryIndexes(root);
        VectorIndexSchema.refine(root);
        projections(root);
        capacity(root);
        streams(root);
        SinkSchema.refine(root);
        MigrationSchema.refine(root);
        addRules(
                at(root, "spec.tags[]"),
                rule("!self.key.matches('^[aA][wW][sS]:')", "Tag Key cannot be prefixed with aws:"));
        ours(root);
    }

    static void refineGlobal(JSONSchemaProps root) {
        mapList(at(root, "spec.replicationGroup"), "regionName");
        addRules(
                at(root, "spec.globalTableName"),
                rule(NAME_RULE, NAME_TEXT),
                rule("self == oldSelf", "globalTableName is immutable. Create a new GlobalTable instead"));
    }

    private static void lists(JSONSchemaProps root) {
        mapList(at(root, "spec.attributeDefinitions"), "attributeName");
        mapList(at(root, "spec.globalSecondaryIndexes"), "indexName");
        mapList(at(root, "spec.localSecondaryIndexes"), "indexName");
        mapList(at(root, "spec.tags"), "key");
        mapList(at(root, "spec.tableReplicas"), "regionName");
        mapList(at(root, "spec.tableReplicas[].globalSecondaryIndexes"), "indexName");
        mapList(at(root, "spec.autoscaling.indexes"), "indexName");
        mapList(at(root, "status.replicas"), "regionName");
        mapList(at(root, "status.globalSecondaryIndexesDescriptions"), "indexName");
        // The order of a key's elements is significant, so the list is replaced atomically.
        at(root, "spec.keySchema").setXKubernetesListType("atomic");
        at(root, "spec.globalSecondaryIndexes[].keySchema").setXKubernetesListType("atomic");
        at(root, "spec.localSecondaryIndexes[].keySchema").setXKubernetesListType("atomic");
        at(root, "spec.globalSecondaryIndexes[].projection.nonKeyAttributes").setXKubernetesListType("set");
        at(root, "spec.localSecondaryIndexes[].projection.nonKeyAttributes").setXKubernetesListType("set");
        at(root, "spec.allowClonesTo").setXKubernetesListType("set");
        at(root, "spec.allowClonesTo[]").setPattern("^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$");
        at(root, "spec.poolRef").setXKubernetesMapType("atomic");
        at(root, "spec.restoreFrom").setXKubernetesMapType("atomic");
        at(root, "spec.restoreFrom.time").setFormat("date-time");
        at(root, "spec.restoreInPlace").setXKubernetesMapType("atomic");
        at(root, "spec.restoreInPlace.from.time").setFormat("date-time");
    }

    private static void names(JSONSchemaProps root) {
        addRules(at(root, "spec.tableName"), rule(NAME_RULE, NAME_TEXT));
        addRules(
                at(root, "spec.tableName"),
                rule(
                        "self == oldSelf",
                        "tableName is immutable: a table cannot be renamed. Create a new table instead"));
        addRules(at(root, "spec.globalSecondaryIndexes[].indexName"), rule(NAME_RULE, NAME_TEXT));
        addRules(at(root, "spec.localSecondaryIndexes[].indexName"), rule(NAME_RULE, NAME_TEXT));
        // Each list is a map by name, so only duplicates across the two lists need a rule.
        addRules(
                at(root, "spec"),
                rule(
                                "!has(self.localSecondaryIndexes) || !has(self.globalSecondaryIndexes)"
                                        + " || self.localSecondaryIndexes.all(l, !self.globalSecondaryIndexes.exists(g,"
                                        + " g.indexName == l.indexName))",
                                INVALID + "Duplicate index name")
                        .pointingAt("globalSecondaryIndexes"));
    }

    /** A HASH element and an optional RANGE element: the key of a table or a local secondary index. */
    private static Rule[] twoElementKey() {
        return new Rule[] {
            notEmptyKey(),
            hashFirst(),
            rule(
                    "size(self) != 2 || self[1].keyType == 'RANGE'",
                    "Invalid KeySchema: The second KeySchemaElement is not a RANGE key type"),
            rule(
                    "size(self) != 2 || self[0].attributeName != self[1].attributeName",
                    "Both the Hash Key and the Range Key element in the KeySchema have the same name")
        };
    }

    private static Rule notEmptyKey() {
        return rule(
                "size(self) >= 1",
                "1 validation error detected: Value at 'KeySchema' failed to satisfy constraint: Member must have"
                        + " length greater than or equal to 1");
    }

    private static Rule hashFirst() {
        return rule(
                "size(self) == 0 || self[0].keyType == 'HASH'",
                "Invalid KeySchema: The first KeySchemaElement is not a HASH key type");
    }

    private static void localSecondaryIndexes(JSONSchemaProps root) {
        addRules(at(root, "spec.localSecondaryIndexes[].keySchema"), twoElementKey());
        addRules(
                at(root, "spec.localSecondaryIndexes[]"),
                rule("size(self.keySchema) != 1", INVALID + "Index KeySchema does not have a range key for index")
                        .saying("'" + INVALID + "Index KeySchema does not have a range key for index: ' +"
                                + " self.indexName")
                        .pointingAt("keySchema"));
        String leading = INVALID + "Index KeySchema does not have the same leading hash key as table KeySchema";
        // Absent and empty mean the same here: an index can be made only together with its table.
        String now = "(has(self.localSecondaryIndexes) ? self.localSecondaryIndexes : [])";
        addRules(
                at(root, "spec"),
                rule(
                                "!has(self.localSecondaryIndexes) || size(self.localSecondaryIndexes) == 0"
                                        + " || size(self.keySchema) != 1",
                                INVALID + "Table KeySchema does not have a range key, which is required when specifying"
                                        + " a LocalSecondaryIndex")
                        .pointingAt("localSecondaryIndexes"),
                rule(
                                "!has(self.localSecondaryIndexes) || size(self.keySchema) == 0"
                                        + " || self.localSecondaryIndexes.all(i, size(i.keySchema) == 0"
                                        + " || i.keySchema[0].attributeName == self.keySchema[0].attributeName)",
                                leading)
                        .saying("'" + leading + ". table hash key: ' + self.keySchema[0].attributeName")
                        .pointingAt("localSecondaryIndexes"),
                rule(
                                now + " == " + now.replace("self.", "oldSelf."),
                                "localSecondaryIndexes is immutable: local secondary indexes can only be created with"
                                        + " their table. Use a global secondary index, or create a new table")
                        .pointingAt("localSecondaryIndexes"));
    }

    private static void globalSecondaryIndexes(JSONSchemaProps root) {
        String hash = "self.filter(k, k.keyType == 'HASH')";
        String range = "self.filter(k, k.keyType == 'RANGE')";
        addRules(
                at(root, "spec.globalSecondaryIndexes[].keySchema"),
                notEmptyKey(),
                hashFirst(),
                rule(
                        hash + " + " + range + " == self",
                        "Invalid KeySchema: All HASH key elements must come before the RANGE key elements"),
                rule(
                        "size(" + hash + ") <= 4 && size(" + range + ") <= 4",
                        "Invalid KeySchema: A global secondary index can have at most 4 HASH and 4 RANGE key elements"),
                rule(
                        "self.all(k, self.exists_one(o, o.attributeName == k.attributeName))",
                        "Both the Hash Key and the Range Key element in the KeySchema have the same name"));
        immutableShape(root);
    }

    /** Indexes can be added and removed, but an existing one, identified by name, keeps its key and projection. */
    private static void immutableShape(JSONSchemaProps root) {
        String remedy = remedy("global secondary index", "globalSecondaryIndexes");
        addRules(at(root, "spec.globalSecondaryIndexes[].keySchema"), rule("self == oldSelf", "keySchema" + remedy));
        addRules(at(root, "spec.globalSecondaryIndexes[].projection"), rule(SAME_PROJECTION, "projection" + remedy));
    }

    private static void projections(JSONSchemaProps root) {
        for (String indexes : new String[] {"globalSecondaryIndexes", "localSecondaryIndexes", "vectorIndexes"}) {
            addRules(
                    at(root, "spec." + indexes + "[]"),
                    rule(
                                    "has(self.projection) && has(self.projection.projectionType)",
                                    INVALID + "Unknown ProjectionType: null")
                            .saying("'" + INVALID + "Unknown ProjectionType: null for index: ' + self.indexName"));
            addRules(
                    at(root, "spec." + indexes + "[].projection"),
                    rule(
                                    "!has(self.projectionType) || self.projectionType == 'INCLUDE'"
                                            + " || !has(self.nonKeyAttributes) || size(self.nonKeyAttributes) == 0",
                                    INVALID + "ProjectionType is not INCLUDE, but NonKeyAttributes is specified")
                            .saying("'" + INVALID + "ProjectionType is ' + (self.projectionType == 'ALL' ? 'ALL' :"
                                    + " 'KEYS_ONLY') + ', but NonKeyAttributes is specified'"),
                    rule(
                            "!has(self.projectionType) || self.projectionType != 'INCLUDE'"
                                    + " || (has(self.nonKeyAttributes) && size(self.nonKeyAttributes) > 0)",
                            INVALID + "ProjectionType is INCLUDE, but NonKeyAttributes is not specified"));
        }
        addRules(
                at(root, "spec"),
                rule(
                        projectedAttributes("self.globalSecondaryIndexes", 20) + " + "
                                + projectedAttributes("self.localSecondaryIndexes", 5) + " <= 100",
                        INVALID + "Number of attributes projected into all indexes of the table exceeds the limit of"
                                + " 100"));
    }

    /** Returns a CEL sum over the indexes of a list, unrolled by position because the standard macros cannot sum. */
    private static String projectedAttributes(String list, int positions) {
        String sum = IntStream.range(0, positions)
                .mapToObj(
                        i -> "(size(" + list + ") > " + i + " && has(" + list + "[" + i + "].projection) && has(" + list
                                + "[" + i + "].projection.nonKeyAttributes) ? size(" + list + "[" + i
                                + "].projection.nonKeyAttributes) : 0)")
                .collect(Collectors.joining(" + "));
        return "(has(" + list + ") ? " + sum + " : 0)";
    }

    /** Capacity that the billing mode does not use is accepted and has no effect, so that modes can be switched. */
    private static void capacity(JSONSchemaProps root) {
        String minimum = " failed to satisfy constraint: Member must have value greater than or equal to 1";
        String scaledIndex = "(has(self.autoscaling) && has(self.autoscaling.indexes)"
                + " && self.autoscaling.indexes.exists(x, x.indexName == i.indexName && has(x.read) && has(x.write)))";
        addRules(
                at(root, "spec"),
                rule(
                                "!" + PROVISIONED + " || has(self.provisionedThroughput) || has(self.restoreFrom)"
                                        + " || (has(self.autoscaling) && has(self.autoscaling.read)"
                                        + " && has(self.autoscaling.write))",
                                INVALID + "ReadCapacityUnits and WriteCapacityUnits must both be specified when"
                                        + " BillingMode is PROVISIONED")
                        .pointingAt("provisionedThroughput"),
                rule(
                                "!" + PROVISIONED + " || !has(self.provisionedThroughput)"
                                        + " || self.provisionedThroughput.readCapacityUnits >= 1",
                                "1 validation error detected: Value at 'ProvisionedThroughput.ReadCapacityUnits'"
                                        + minimum)
                        .pointingAt("provisionedThroughput"),
                rule(
                                "!" + PROVISIONED + " || !has(self.provisionedThroughput)"
                                        + " || self.provisionedThroughput.writeCapacityUnits >= 1",
                                "1 validation error detected: Value at 'ProvisionedThroughput.WriteCapacityUnits'"
                                        + minimum)
                        .pointingAt("provisionedThroughput"),
                rule(
                                "!" + PROVISIONED + " || !has(self.globalSecondaryIndexes) || has(self.restoreFrom)"
                                        + " || self.globalSecondaryIndexes.all(i, has(i.provisionedThroughput)"
                                        + " ? i.provisionedThroughput.readCapacityUnits >= 1"
                                        + " && i.provisionedThroughput.writeCapacityUnits >= 1 : " + scaledIndex + ")",
                                INVALID + "ReadCapacityUnits and WriteCapacityUnits must both be specified for index"
                                        + " when BillingMode is PROVISIONED")
                        .pointingAt("globalSecondaryIndexes"));
        for (String holder :
                new String[] {"spec.onDemandThroughput", "spec.globalSecondaryIndexes[].onDemandThroughput"}) {
            String of = holder.startsWith("spec.global") ? "index" : "table";
            addRules(at(root, holder), requestLimit("Read", of), requestLimit("Write", of));
        }
    }

    private static Rule requestLimit(String kind, String of) {
        String field = "self.max" + kind + "RequestUnits";
        return rule(
                "!has(" + field + ") || " + field + " == -1 || " + field + " >= 1",
                INVALID + "Requested Max" + kind + "RequestUnits for OnDemandThroughput for " + of
                        + " is outside of valid range");
    }

    private static void streams(JSONSchemaProps root) {
        addRules(
                at(root, "spec.streamSpecification"),
                rule(
                        "!self.streamEnabled || has(self.streamViewType)",
                        INVALID + "Table is being created with a stream enabled, UpdateViewType is required"));
        String text = "Table already has an enabled stream";
        addRules(
                at(root, "spec"),
                rule(
                                "!has(self.streamSpecification) || !has(oldSelf.streamSpecification)"
                                        + " || !self.streamSpecification.streamEnabled"
                                        + " || !oldSelf.streamSpecification.streamEnabled"
                                        + " || !has(self.streamSpecification.streamViewType)"
                                        + " || !has(oldSelf.streamSpecification.streamViewType)"
                                        + " || self.streamSpecification.streamViewType"
                                        + " == oldSelf.streamSpecification.streamViewType",
                                text)
                        .saying("'" + text + ": TableName: ' + self.tableName")
                        .pointingAt("streamSpecification"));
    }

    /** Rules for the fields that DynamoDB's CreateTable does not have. */
    private static void ours(JSONSchemaProps root) {

        addRules(
                at(root, "spec"),
                rule(
                                SharingSchema.SAME_POOL,
                                "poolRef is immutable: a table cannot move to another pool. Create a new table in"
                                        + " that pool instead")
                        .pointingAt("poolRef"),
                rule(
                                "!has(self.autoscaling) || !has(self.autoscaling.indexes)"
                                        + " || self.autoscaling.indexes.all(x, has(self.globalSecondaryIndexes)"
                                        + " && self.globalSecondaryIndexes.exists(i, i.indexName == x.indexName))",
                                "autoscaling.indexes refers to an index that is not in globalSecondaryIndexes."
                                        + " Correct the indexName, or remove the entry")
                        .pointingAt("autoscaling"));
        for (String range : new String[] {
            "spec.autoscaling.read",
            "spec.autoscaling.write",
            "spec.autoscaling.indexes[].read",
            "spec.autoscaling.indexes[].write"
        }) {
            addRules(
                    at(root, range),
                    rule(
                            "self.minCapacityUnits <= self.maxCapacityUnits",
                            "minCapacityUnits must be less than or equal to maxCapacityUnits"));
        }
        addRules(
                at(root, "spec.restoreFrom"),
                rule(
                        "[has(self.backupARN), has(self.backupName), has(self.backupRef), has(self.importARN),"
                                + " has(self.tableName), has(self.tableRef)].exists_one(given, given)",
                        "restoreFrom must specify exactly one of backupRef, backupName, backupARN, tableRef,"
                                + " tableName and importARN"),
                rule(
                        "!has(self.time) || has(self.tableRef) || has(self.tableName)",
                        "restoreFrom.time requires tableRef or tableName. A backup has only one recovery point, so"
                                + " remove time to restore a backup"),
                rule(
                        "!has(self.__namespace__) || !has(self.backupName) && !has(self.importARN)",
                        "restoreFrom.namespace requires tableRef, tableName, backupRef or backupARN"));
        addRules(
                at(root, "spec.restoreInPlace.from"),
                rule(
                        "!has(self.importARN) && [has(self.backupARN), has(self.backupName), has(self.backupRef),"
                                + " has(self.tableName), has(self.tableRef)].exists_one(given, given)",
                        "restoreInPlace.from must specify exactly one of backupRef, backupName, backupARN, tableRef"
                                + " and tableName"),
                rule(
                        "has(self.time) == (has(self.tableRef) || has(self.tableName))",
                        "restoreInPlace.from.time is required with tableRef or tableName, and not allowed with a"
                                + " backup"),
                rule(
                        "!has(self.__namespace__)",
                        "restoreInPlace.from cannot name a namespace. Clone to a new table with restoreFrom"));
    }
}
