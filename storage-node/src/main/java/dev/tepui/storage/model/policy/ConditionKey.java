package dev.tepui.storage.model.policy;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The IAM condition keys that policies can test. */
public enum ConditionKey {
    /** The partition keys that the request names; for a multi-attribute key, its first attribute. */
    LEADING_KEYS("dynamodb:LeadingKeys", true),
    /** The values of the first attribute of partition keys. */
    FIRST_PARTITION_KEY_VALUES("dynamodb:FirstPartitionKeyValues", true),
    /** The values of their second attribute. */
    SECOND_PARTITION_KEY_VALUES("dynamodb:SecondPartitionKeyValues", true),
    /** The values of their third attribute. */
    THIRD_PARTITION_KEY_VALUES("dynamodb:ThirdPartitionKeyValues", true),
    /** The values of their fourth attribute. */
    FOURTH_PARTITION_KEY_VALUES("dynamodb:FourthPartitionKeyValues", true),
    /** The attributes that the request names anywhere. */
    ATTRIBUTES("dynamodb:Attributes", true),
    /** How much of the items a read returns. */
    SELECT("dynamodb:Select", false),
    /** What a write returns. */
    RETURN_VALUES("dynamodb:ReturnValues", false),
    /** Whether the response reports the consumed capacity. */
    RETURN_CONSUMED_CAPACITY("dynamodb:ReturnConsumedCapacity", false),
    /** The transaction or other operation of which the action is a part. */
    ENCLOSING_OPERATION("dynamodb:EnclosingOperation", false),
    /** Whether a statement reads the table without a partition key. */
    FULL_TABLE_SCAN("dynamodb:FullTableScan", false),
    /** The caller's ARN; for a session, that of its role. */
    PRINCIPAL_ARN("aws:PrincipalArn", false),
    /** The namespace of the caller's ServiceAccount, as in the tag that EKS gives to pod sessions. */
    NAMESPACE("aws:PrincipalTag/kubernetes-namespace", false),
    /** The name of the caller's ServiceAccount, as in the corresponding EKS tag. */
    SERVICE_ACCOUNT("aws:PrincipalTag/kubernetes-service-account", false),
    /** The value of a session tag. The tag key follows the slash. */
    PRINCIPAL_TAG("aws:PrincipalTag/", false),
    /** The caller's role, a colon, and the session name. */
    USER_ID("aws:userid", false),
    /** The caller's role. */
    USER_NAME("aws:username", false),
    /** The caller's address. */
    SOURCE_IP("aws:SourceIp", false),
    /** Whether the request arrived over TLS. */
    SECURE_TRANSPORT("aws:SecureTransport", false),
    /** The time at which the request is evaluated. */
    CURRENT_TIME("aws:CurrentTime", false),
    /** The value of one of the table's tags. The tag key follows the slash. */
    RESOURCE_TAG("aws:ResourceTag/", false),
    /** The value of a tag that the request sets. The tag key follows the slash. */
    REQUEST_TAG("aws:RequestTag/", false),
    /** The keys of the tags that the request sets or removes. */
    TAG_KEYS("aws:TagKeys", true);

    private static final Map<String, ConditionKey> BY_NAME = new HashMap<>();

    static {
        for (ConditionKey key : values()) {
            BY_NAME.put(key.text.toLowerCase(Locale.ROOT), key);
        }
    }

    private final String text;
    private final boolean isList;

    ConditionKey(String text, boolean isList) {
        this.text = text;
        this.isList = isList;
    }

    /** The key's name in IAM. */
    public String text() {
        return text;
    }

    /** Whether its value comes from the compiled plan of an item operation. */
    public boolean isOfPlan() {
        return this != RETURN_CONSUMED_CAPACITY && this != ENCLOSING_OPERATION && text.startsWith("dynamodb:");
    }

    /** Whether a principal's tag with this key is reserved for the tags that Tepui derives from Kubernetes. */
    public static boolean isDerivedTag(String tagKey) {
        return tagKey.toLowerCase(Locale.ROOT).startsWith("kubernetes-");
    }

    /** Whether the key is multivalued. */
    boolean isList() {
        return isList;
    }

    /** Returns the key with the given name, ignoring case, or null. */
    static ConditionKey named(String name) {
        return BY_NAME.get(name.toLowerCase(Locale.ROOT));
    }
}
