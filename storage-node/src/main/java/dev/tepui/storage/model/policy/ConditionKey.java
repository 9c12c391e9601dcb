package dev.tepui.storage.model.policy;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** What conditions can ask about a request. */
public enum ConditionKey {
    /** The partition keys that the request names; of keys with several attributes the first. */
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
    /** Whether the answer tells what the request has cost. */
    RETURN_CONSUMED_CAPACITY("dynamodb:ReturnConsumedCapacity", false),
    /** The transaction, or the like, of which the action is a part. */
    ENCLOSING_OPERATION("dynamodb:EnclosingOperation", false),
    /** Whether a statement reads the table without a partition key. */
    FULL_TABLE_SCAN("dynamodb:FullTableScan", false),
    /** The caller; of a session the role. */
    PRINCIPAL_ARN("aws:PrincipalArn", false),
    /** Namespace of the caller's ServiceAccount: the tag that EKS gives sessions of pods. */
    NAMESPACE("aws:PrincipalTag/kubernetes-namespace", false),
    /** Its name, likewise. */
    SERVICE_ACCOUNT("aws:PrincipalTag/kubernetes-service-account", false),
    /** The caller's role and, after a colon, what he calls his session. */
    USER_ID("aws:userid", false),
    /** The caller's role. */
    USER_NAME("aws:username", false),
    /** The caller's address. */
    SOURCE_IP("aws:SourceIp", false),
    /** Whether the request came over TLS. */
    SECURE_TRANSPORT("aws:SecureTransport", false),
    /** When the request is looked at. */
    CURRENT_TIME("aws:CurrentTime", false);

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

    /** IAM's name of it. */
    public String text() {
        return text;
    }

    /** Whether its value comes from the compiled plan of an item operation. */
    public boolean isOfPlan() {
        return this != RETURN_CONSUMED_CAPACITY && this != ENCLOSING_OPERATION && text.startsWith("dynamodb:");
    }

    /** Whether a request can have several values of it. */
    boolean isList() {
        return isList;
    }

    /** The key of that name, in whatever case; null when there is none. */
    static ConditionKey named(String name) {
        return BY_NAME.get(name.toLowerCase(Locale.ROOT));
    }
}
