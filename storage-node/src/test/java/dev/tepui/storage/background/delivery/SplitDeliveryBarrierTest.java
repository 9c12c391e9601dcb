package dev.tepui.storage.background.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.simulation.MachineGroups;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SplitDeliveryBarrierTest {
    private static final int TABLE = 1;
    private static final String CAPTURE = "sink";

    private final MachineGroups groups = new MachineGroups(1);

    private boolean isTurnOf(int group) {
        Capture capture = ((ReadReply.CapturesAre) groups.read(group, new Read.GetCaptures(TABLE), true)
                        .toCompletableFuture()
                        .join())
                .captures()
                .find(CAPTURE);
        return new SplitDeliveryBarrier(groups, TABLE, CAPTURE)
                .isDelivered(group, capture)
                .toCompletableFuture()
                .join();
    }

    private void put(String value) {
        ItemKey key = new ItemKey(TABLE, 60_000, new Bytes(new byte[] {1}));
        Item item = new Item(Map.of("id", new AttributeValue.S(value)));
        groups.apply(
                groups.groupOf(key.hash()),
                new Command.PutItem(
                        new ItemWrite(key, null, ItemWrite.Returns.NOTHING, null), new Bytes(ItemCodec.encode(item))));
    }

    /** The new group has trimmed its first changes, but its parent still has older ones. */
    @Test
    void shouldWaitForTheRetainedChangesOfTheParent() {
        Capture.Spec stream = new Capture.Spec("stream", Images.NONE, Capture.Use.READ);
        groups.apply(0, new Command.CaptureTable(TABLE, 1, List.of(stream), null));
        put("a");
        Position written = Position.endOf(groups.appliedIndex(0));
        groups.split(0, 20_000);
        put("b");
        groups.apply(1, new Command.TrimChanges(TABLE, Position.endOf(groups.appliedIndex(1))));
        Command capture = new Command.CaptureTable(
                TABLE, 2, List.of(stream, new Capture.Spec(CAPTURE, Images.NONE, Capture.Use.DELIVER_RETAINED)), null);
        groups.apply(0, capture);
        groups.apply(1, capture);

        assertThat(isTurnOf(1)).isFalse();

        groups.apply(0, new Command.PassChanges(TABLE, CAPTURE, written));
        assertThat(isTurnOf(1)).isTrue();
    }

    /**
     * An item's group splits twice before its change is delivered. The intermediate group has no changes of its own.
     */
    @Test
    void shouldWaitForAllAncestorGroups() {
        groups.apply(
                0,
                new Command.CaptureTable(
                        TABLE, 1, List.of(new Capture.Spec(CAPTURE, Images.NONE, Capture.Use.DELIVER)), null));
        put("a");
        Position written = Position.endOf(groups.appliedIndex(0));
        groups.split(0, 20_000);
        groups.split(1, 40_000);

        assertThat(isTurnOf(0)).isTrue();
        assertThat(isTurnOf(1)).isFalse();
        assertThat(isTurnOf(2)).isFalse();

        groups.apply(0, new Command.PassChanges(TABLE, CAPTURE, written));
        assertThat(isTurnOf(1)).isTrue();
        assertThat(isTurnOf(2)).isTrue();
    }
}
