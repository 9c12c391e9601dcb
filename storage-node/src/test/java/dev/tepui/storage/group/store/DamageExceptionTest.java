package dev.tepui.storage.group.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.junit.jupiter.api.Test;

class DamageExceptionTest {
    @Test
    void shouldTreatMissingAndUnreadableContentAsDamage() {
        assertThat(List.of(
                        new NoSuchFileException("position"),
                        new FileSystemException("position", null, "Input/output error"),
                        new IOException("the checksum is wrong"),
                        new NumberFormatException()))
                .allMatch(DamageException::indicatesDamage);
    }

    @Test
    void shouldNotTreatTheLimitsOfTheProcessAsDamage() {
        assertThat(List.of(
                        new AccessDeniedException("position"),
                        new FileSystemException("position", null, "Too many open files"),
                        new FileNotFoundException("position (Too many open files)"),
                        new ClosedByInterruptException()))
                .noneMatch(DamageException::indicatesDamage);
    }
}
