package dev.tepui.storage.group.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class DamageTest {
    private static final Path FILE = Path.of("position");

    @Test
    void shouldTreatMissingAndWrongContentAsCorruption() {
        assertThat(List.of(
                        new NoSuchFileException("position"),
                        new IOException("the checksum is wrong"),
                        new NumberFormatException()))
                .allSatisfy(
                        failure -> assertThat(Damage.Cause.of(FILE, failure)).isEqualTo(Damage.Cause.CORRUPTION));
    }

    @Test
    void shouldNotTreatAnErrorOfTheVolumeAsCorruption() {
        assertThat(List.of(
                        new FileSystemException("position", null, "Input/output error"),
                        new IOException("Input/output error")))
                .allSatisfy(
                        failure -> assertThat(Damage.Cause.of(FILE, failure)).isEqualTo(Damage.Cause.READ_ERROR));
    }

    @Test
    void shouldNotTreatTheLimitsOfTheProcessAsDamage() {
        assertThat(List.of(
                        new AccessDeniedException("position"),
                        new FileSystemException("position", null, "Too many open files"),
                        new FileNotFoundException("position (Too many open files)"),
                        new ClosedByInterruptException()))
                .allSatisfy(failure -> assertThatThrownBy(() -> Damage.Cause.of(FILE, failure))
                        .isInstanceOf(StoreException.class)
                        .hasCause(failure));
    }
}
