package dev.tepui.storage.background.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.item.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReverseConsumerTest {
    private static Change change(Change.Cause cause, int id, String valueOrNull) {
        KeyCodec.Key key = KeyCodec.Key.at(TestItems.KEYS.position(TestItems.key(id)));
        Bytes image = valueOrNull == null ? null : new Bytes(ItemCodec.encode(TestItems.item(id, valueOrNull)));
        Change.Kind kind = image == null ? Change.Kind.REMOVE : Change.Kind.MODIFY;
        return new Change(Position.START, 1, kind, cause, key.hash(), key.bytes(), null, image);
    }

    @Test
    void shouldWriteTheLastStateOfEachItemAndNothingThatCameFromTheSource() {
        ReverseConsumer.Writes writes = ReverseConsumer.writes(
                List.of(
                        change(Change.Cause.CLIENT, 1, null),
                        change(Change.Cause.CLIENT, 2, "expires"),
                        change(Change.Cause.CLIENT, 1, "last"),
                        change(Change.Cause.EXPIRY, 2, null),
                        change(Change.Cause.MIGRATION, 3, "copied"),
                        change(Change.Cause.BACKFILL, 4, "indexed")),
                TestItems.KEYS);

        assertThat(writes.puts()).containsExactly(TestItems.item(1, "last"));
        assertThat(writes.deletedKeys()).containsExactly(TestItems.key(2));
    }
}
