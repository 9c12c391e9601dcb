package dev.tepui.storage.group.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.group.store.Damage;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class RocksFilesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            IOError    | While pread offset 0 len 8: /db/000012.sst: Input/output error                  | READ_ERROR
            Corruption | IO error: While reading file sequentially: /db/MANIFEST-01: Input/output error  | READ_ERROR
            IOError    | While open a file for random read: /db/000012.sst: Input/output error           | READ_ERROR
            Corruption | block checksum mismatch: stored = 1, computed = 2 in /db/000012.sst             | CORRUPTION
            IOError    | While open a file for random read: /db/000012.sst: No such file or directory    | CORRUPTION
            IOError    | While appending to file: /reader/db/000012.sst: Input/output error              |
            IOError    | While fdatasync: /db/000012.log: Input/output error                             |
            Corruption | IO error: While open a file for random read: /db/01.sst: Too many open files    |
            IOError    | While appending to file: /db/000012.sst: No space left on device                |
            """)
    void shouldFindTheCauseOfAFailure(Status.Code code, String message, Damage.Cause expectedOrNull) {
        RocksDBException failure = new RocksDBException(message, new Status(code, Status.SubCode.None, message));

        assertThat(RocksFiles.causeOf(failure)).isEqualTo(Optional.ofNullable(expectedOrNull));
    }
}
