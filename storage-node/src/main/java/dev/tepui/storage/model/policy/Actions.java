package dev.tepui.storage.model.policy;

import java.util.List;

/** The list of DynamoDB's IAM actions, used to detect misspelt actions when a policy is stored. */
final class Actions {
    static final String SERVICE = "dynamodb:";

    /** Source: AWS's Service Authorization Reference, and the operations of bulk puts and vector search. */
    private static final List<String> ALL = List.of("""
            BatchGetItem BatchWriteItem BulkPutItems CancelBulkOperation ConditionCheckItem CreateBackup
            CreateGlobalTable CreateGlobalTableWitness CreateTable CreateTableReplica DeleteBackup
            DeleteGlobalTableWitness DeleteItem DeleteResourcePolicy DeleteTable DeleteTableReplica DescribeBackup
            DescribeBulkOperation DescribeContinuousBackups DescribeContributorInsights DescribeEndpoints
            DescribeExport DescribeGlobalTable DescribeGlobalTableSettings DescribeImport
            DescribeKinesisStreamingDestination DescribeLimits DescribeReservedCapacity
            DescribeReservedCapacityOfferings DescribeStream DescribeTable DescribeTableReplicaAutoScaling
            DescribeTimeToLive DisableKinesisStreamingDestination EnableKinesisStreamingDestination
            ExportTableToPointInTime GetAbacStatus GetItem GetRecords GetResourcePolicy GetShardIterator ImportTable
            InjectError ListBackups ListBulkOperations ListContributorInsights ListExports ListGlobalTables
            ListImports ListStreams ListTables ListTagsOfResource PartiQLDelete PartiQLInsert PartiQLSelect
            PartiQLUpdate PurchaseReservedCapacityOfferings PutItem PutResourcePolicy Query ReadDataForReplication
            ReplicateSettings RestoreTableFromAwsBackup RestoreTableFromBackup RestoreTableToPointInTime Scan
            SearchVectors StartAwsBackupJob StartBulkOperation TagResource UntagResource UpdateAbacStatus
            UpdateContinuousBackups UpdateContributorInsights UpdateGlobalTable UpdateGlobalTableSettings
            UpdateGlobalTableVersion UpdateItem UpdateKinesisStreamingDestination UpdateTable
            UpdateTableReplicaAutoScaling UpdateTimeToLive WriteDataForReplication""".split("\\s+"));

    private Actions() {}

    static boolean matchesAny(Pattern pattern) {
        return ALL.stream().anyMatch(action -> pattern.matches(SERVICE + action, true, null));
    }
}
