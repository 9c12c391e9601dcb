package dev.tepui.storage.model.policy;

import java.util.List;

/** The list of DynamoDB's IAM actions, used to detect misspelt actions when a policy is stored. */
final class Actions {
    static final String SERVICE = "dynamodb:";

    /** Source: AWS's Service Authorization Reference. */
    private static final List<String> ORIGINAL = List.of("""
            BatchGetItem BatchWriteItem ConditionCheckItem CreateBackup CreateGlobalTable CreateGlobalTableWitness
            CreateTable CreateTableReplica DeleteBackup DeleteGlobalTableWitness DeleteItem DeleteResourcePolicy
            DeleteTable DeleteTableReplica DescribeBackup DescribeContinuousBackups DescribeContributorInsights
            DescribeEndpoints DescribeExport DescribeGlobalTable DescribeGlobalTableSettings DescribeImport
            DescribeKinesisStreamingDestination DescribeLimits DescribeReservedCapacity
            DescribeReservedCapacityOfferings DescribeStream DescribeTable DescribeTableReplicaAutoScaling
            DescribeTimeToLive DisableKinesisStreamingDestination EnableKinesisStreamingDestination
            ExportTableToPointInTime GetAbacStatus GetItem GetRecords GetResourcePolicy GetShardIterator ImportTable
            InjectError ListBackups ListContributorInsights ListExports ListGlobalTables ListImports ListStreams
            ListTables ListTagsOfResource PartiQLDelete PartiQLInsert PartiQLSelect PartiQLUpdate
            PurchaseReservedCapacityOfferings PutItem PutResourcePolicy Query ReadDataForReplication
            ReplicateSettings RestoreTableFromAwsBackup RestoreTableFromBackup RestoreTableToPointInTime Scan
            StartAwsBackupJob TagResource UntagResource UpdateAbacStatus UpdateContinuousBackups
            UpdateContributorInsights UpdateGlobalTable UpdateGlobalTableSettings UpdateGlobalTableVersion UpdateItem
            UpdateKinesisStreamingDestination UpdateTable UpdateTableReplicaAutoScaling UpdateTimeToLive
            WriteDataForReplication""".split("\\s+"));

    /** Members accept these from {@code PoolFeature.EXTENDED_POLICIES} on. Earlier releases reject them as misspelt. */
    private static final List<String> LATER = List.of(
            "BulkPutItems",
            "CancelBulkOperation",
            "DescribeBulkOperation",
            "ListBulkOperations",
            "SearchVectors",
            "StartBulkOperation");

    private Actions() {}

    /** Whether the pattern matches an action that every release with policies accepts. */
    static boolean matchesOriginal(Pattern pattern) {
        return matchesAny(pattern, ORIGINAL);
    }

    /** Whether the pattern matches an action that was added later. */
    static boolean matchesLater(Pattern pattern) {
        return matchesAny(pattern, LATER);
    }

    private static boolean matchesAny(Pattern pattern, List<String> actions) {
        return actions.stream().anyMatch(action -> pattern.matches(SERVICE + action, true, null));
    }
}
