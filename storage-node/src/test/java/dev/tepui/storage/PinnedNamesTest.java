package dev.tepui.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.Permission;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.pool.member.membership.NodeRecord;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** These enums are stored or sent by name, so renaming a constant would make released data and peers unreadable. */
class PinnedNamesTest {
    @Test
    void shouldKeepTheNamesOfPermissionsInFilesAndMemberMessages() {
        assertHasNames(
                Permission.values(),
                "READ_ITEMS WRITE_ITEMS CREATE_TABLE GET_TABLE LIST_TABLES UPDATE_TABLE DELETE_TABLE"
                        + " CREATE_BACKUP GET_BACKUP LIST_BACKUPS DELETE_BACKUP");
    }

    @Test
    void shouldKeepTheNamesOfOriginsInTheNodeFile() {
        assertHasNames(NodeRecord.Origin.values(), "FORMED REJOINED");
    }

    @Test
    void shouldKeepTheNamesOfRejectionsBetweenRegions() {
        assertHasNames(
                Reply.Rejected.Kind.values(),
                "RESOURCE_IN_USE NOT_FOUND VALIDATION ITEM_COLLECTION_SIZE_LIMIT LIMIT_EXCEEDED TABLE_NOT_FOUND"
                        + " TABLE_IN_USE BACKUP_NOT_FOUND BACKUP_IN_USE BACKUPS_UNAVAILABLE RECOVERY_UNAVAILABLE"
                        + " INVALID_RESTORE_TIME POLICY_NOT_FOUND");
    }

    @Test
    void shouldKeepTheNamesOfObjectStoreFailuresInJobsAndMetrics() {
        assertHasNames(
                ObjectStoreException.Kind.values(),
                "NO_SUCH_OBJECT NO_SUCH_BUCKET DENIED CREDENTIALS REJECTED LOCKED FULL UNAVAILABLE DAMAGED");
    }

    private static void assertHasNames(Enum<?>[] constants, String names) {
        assertThat(Arrays.stream(constants).map(Enum::name)).contains(names.split(" "));
    }
}
