package dev.tepui.storage.feature.backup.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupFilesTest {
    private static final Archive ARCHIVE = new Archive("pool", "table", "continuous-1", 4);

    /**
     * Notation: c is a copy (from, first recovery point), i is items (from), d is changes (after, up to). A copy's
     * attempt ID is its first recovery point; other items belong to an unfinished attempt.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    nothing at all                 |                                      | 50 |
                    no copy yet                    | i10 d10-20 d20-30                    | 50 |
                    one copy, needed               | c10,20 i10,20 d10-20 d20-30          | 50 |
                    all points are later           | c10,20 i10,20 c30,40 i30,40 d10-20   | 19 |
                    the later copy is enough       | c10,20 i10,20 c30,40 i30,40          | 40 | c10,20 i10,20
                    the later copy is too late     | c10,20 i10,20 c30,40 i30,40          | 39 |
                    changes before the copy        | c30,40 i30,40 d10-30 d20-31 d30-40   | 40 | d10-30
                    two copies of one beginning    | c10,20 i10,20 c10,30 i10,30          | 30 | c10,20 i10,20
                    a copy that took very long     | c10,90 i10,90 c30,40 i30,40          | 50 | c10,90 i10,90
                    perhaps it is being written    | i10 c30,40 i30,40                    | 50 |
                    no upload is in progress       | i10 c30,40 i30,40 c50,60 i50,60      | 45 | i10
                    """)
    void shouldListObsoleteFiles(String what, String files, long earliest, String gone) {
        List<ArchiveFile> all = files(files);

        List<ArchiveFile> obsolete = group(all).obsolete(group(all).copyFor(earliest, GroupLineage.END));

        assertThat(obsolete).as(what).containsExactlyElementsOf(files(gone));
    }

    @Test
    void shouldListTheFilesOfAGroupByPosition() {
        MemoryObjectStore store = new MemoryObjectStore();
        List<ArchiveFile> files = files("c10,20 c300,400 i10,20 i300,400 d9-10 d10-300");
        files.reversed().forEach(file -> store.put(FileNames.directory(ARCHIVE, 3) + FileNames.of(file), new byte[1]));
        store.put(FileNames.directory(ARCHIVE, 3) + "README", new byte[1]);
        store.put(FileNames.directory(ARCHIVE, 30) + FileNames.of(files.getFirst()), new byte[1]);

        GroupFiles listed = new ArchiveWriter(store, ARCHIVE, 3).files();

        assertThat(listed).isEqualTo(group(files));
        assertThat(FileNames.parse(FileNames.of(new ArchiveFile.Changes(Position.START, Position.endOf(7), 0))))
                .isEqualTo(new ArchiveFile.Changes(Position.START, Position.endOf(7), 0));
    }

    private static GroupFiles group(List<ArchiveFile> files) {
        return new GroupFiles(
                of(ArchiveFile.Copy.class, files),
                of(ArchiveFile.Items.class, files),
                of(ArchiveFile.Changes.class, files));
    }

    private static <T> List<T> of(Class<T> kind, List<ArchiveFile> files) {
        return files.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private static List<ArchiveFile> files(String textOrNull) {
        return textOrNull == null
                ? List.of()
                : Arrays.stream(textOrNull.split(" ")).map(GroupFilesTest::file).toList();
    }

    private static ArchiveFile file(String text) {
        String[] numbers = text.substring(1).split("[,-]");
        Position position = new Position(Long.parseLong(numbers[0]), 0);
        return switch (text.charAt(0)) {
            case 'c' -> new ArchiveFile.Copy(position, attempt(numbers), Long.parseLong(numbers[1]));
            case 'i' -> new ArchiveFile.Items(position, attempt(numbers), 0);
            default -> new ArchiveFile.Changes(position, new Position(Long.parseLong(numbers[1]), 0), 0);
        };
    }

    private static String attempt(String[] numbers) {
        return String.format("%08d", numbers.length == 1 ? 0 : Integer.parseInt(numbers[1]));
    }
}
