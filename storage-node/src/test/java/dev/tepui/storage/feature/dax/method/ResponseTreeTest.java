package dev.tepui.storage.feature.dax.method;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.encoding.AttributeSelection;
import dev.tepui.storage.model.expression.Projection;
import dev.tepui.storage.model.item.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResponseTreeTest {
    /** Decoded, the 16 MB that BatchGetItem may return can take a gigabyte. */
    @Test
    void shouldNotDecodeItemsBeforeTheyAreWritten() {
        Bytes unreadable = new Bytes(new byte[] {99});
        ResponseTree tree = new ResponseTree();

        tree.beginObject()
                .name("Whole")
                .item(unreadable)
                .name("Wanted")
                .item(unreadable, AttributeSelection.ofPaths(List.of()), new Projection(List.of()))
                .endObject();

        assertThat(tree.root()).containsOnlyKeys("Whole", "Wanted");
    }
}
