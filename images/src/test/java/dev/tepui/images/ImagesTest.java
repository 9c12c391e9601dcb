package dev.tepui.images;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the image build is reproducible, apart from the training run. */
@Tag("system")
class ImagesTest {

    /** Rebuilds the image from scratch, but reuses the Java runtime and the AOT cache, which differs in every build. */
    @Test
    void anotherBuildShouldGiveTheSameBytes(@TempDir Path directory) {
        Path module = Path.of("target").toAbsolutePath();
        Images images = Images.prepare(
                Checkout.aroundModule(),
                module.resolve("java"),
                directory.resolve("work"),
                directory.resolve("images"));
        Images.Built again = images.storageNode(module.resolve("storage-node.aot"));
        assertThat(again.tarball()).hasSameBinaryContentAs(first(module, again.tarball()));
        assertThat(again.billOfMaterials()).hasSameBinaryContentAs(first(module, again.billOfMaterials()));
        assertThat(again.billOfMaterials()).content().contains(again.digest().replace("sha256:", ""));
    }

    private static Path first(Path module, Path again) {
        return module.resolve("images").resolve(again.getFileName());
    }
}
