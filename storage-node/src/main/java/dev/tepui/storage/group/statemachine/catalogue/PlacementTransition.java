package dev.tepui.storage.group.statemachine.catalogue;

import dev.tepui.storage.group.statemachine.state.PointView;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.WriteBatch;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.PlacementCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.pool.Placement;
import java.util.function.UnaryOperator;

/** Applies the catalogue commands that assign groups to members. */
public record PlacementTransition(int group) {
    private static final int VERSION = 1;

    /** The format used once a group has been split or a split is planned, and while the members change. */
    private static final int WITH_HISTORY = 2;

    public Reply place(Command.PlacePool place, PointView before, WriteBatch writes) {
        Placement present = placement(before);
        if (present == null) {
            return replace(
                    null,
                    ignored -> Placement.initial(place.members(), place.groups())
                            .first()
                            .with(place.members(), place.cells()),
                    writes);
        }
        return replace(present, placement -> placement.with(place.members(), place.cells()), writes);
    }

    public Reply move(Command.MoveGroup move, PointView before, WriteBatch writes) {
        return change(move.group(), placement -> placement.moving(move.group(), move.cell()), before, writes);
    }

    public Reply noteArrival(Command.NoteArrival arrival, PointView before, WriteBatch writes) {
        return change(arrival.group(), placement -> placement.arrived(arrival.group(), arrival.cell()), before, writes);
    }

    public Reply changeMembers(Command.ChangeMembers change, PointView before, WriteBatch writes) {
        return change(0, placement -> placement.changing(change.from(), change.to()), before, writes);
    }

    public Reply noteNewMembers(Command.NoteNewMembers note, PointView before, WriteBatch writes) {
        return change(0, placement -> placement.changed(note.group(), note.since()), before, writes);
    }

    /** Rejects the change unless group {@code moved} exists. */
    Reply change(int moved, UnaryOperator<Placement> change, PointView before, WriteBatch writes) {
        Placement present = placement(before);
        if (present == null || moved < 0 || moved >= present.places().size()) {
            return new Reply.Rejected(
                    Reply.Rejected.Kind.NOT_FOUND, "group " + moved + " is not in the pool's placement");
        }
        return replace(present, change, writes);
    }

    /** The placement itself validates the change. */
    public Reply replace(Placement present, UnaryOperator<Placement> change, WriteBatch writes) {
        Placement changed;
        try {
            changed = change.apply(present);
        } catch (IllegalArgumentException impossible) {
            return new Reply.Rejected(Reply.Rejected.Kind.VALIDATION, impossible.getMessage());
        }
        if (!changed.equals(present)) {
            boolean plain =
                    changed.layout().splits().isEmpty() && changed.planned() == null && changed.change() == null;
            BinaryWriter out = new BinaryWriter(256).putByte(plain ? VERSION : WITH_HISTORY);
            PlacementCodec.put(out, changed);
            if (!plain) {
                PlacementCodec.putHistory(out, changed);
            }
            writes.put(Family.CATALOGUE, StoreLayout.placement(group), out.toByteArray());
        }
        return new Reply.Done();
    }

    /**
     * Returns the reply for a command that starts to use an archive whose group layout is outdated, or is about to be.
     * Returns null if the layout is current.
     */
    Reply outdated(Archive archive, PointView view) {
        Placement present = placement(view);
        boolean counts = present == null
                || present.planned() == null
                        && present.layout().splits().equals(archive.layout().splits());
        return counts ? null : new Reply.Moved(present.layout().count() - 1);
    }

    /** Returns the placement stored in a view, or null if none has been stored. */
    public Placement placement(PointView view) {
        byte[] value = view.get(Family.CATALOGUE, StoreLayout.placement(group));
        if (value == null) {
            return null;
        }
        BinaryReader in = new BinaryReader(value);
        int version = in.getByte();
        if (version != VERSION && version != WITH_HISTORY) {
            throw new EncodingException("placement of unknown version " + version);
        }
        Placement placement = version == VERSION ? PlacementCodec.get(in) : PlacementCodec.getWithHistory(in);
        in.expectEnd();
        return placement;
    }
}
