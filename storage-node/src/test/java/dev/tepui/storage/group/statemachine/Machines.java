package dev.tepui.storage.group.statemachine;

import dev.tepui.storage.group.consensus.StateMachine;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.ItemWrite;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.command.Request;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.table.SimpleSettings;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Drives a state machine in tests, one command at a time, each at the next log index. */
public final class Machines {
    public final GroupStateMachine machine;
    private long index;

    public Machines(GroupStateMachine machine) {
        this.machine = machine;
        this.index = machine.applied().index();
    }

    /** Applies the command with a new request id. */
    public Reply apply(Command command) {
        return apply(new Request(UUID.randomUUID(), index, index + 1, null, command));
    }

    public Reply apply(Request request) {
        return applyAt(index + 1, request);
    }

    /** Applies the commands as one batch. */
    public void applyAtOnce(List<Command> commands) {
        List<StateMachine.Entry> entries = new ArrayList<>();
        for (Command command : commands) {
            Request request = new Request(UUID.randomUUID(), index, ++index, null, command);
            entries.add(new StateMachine.Entry(index, 1, CommandCodec.encode(request)));
        }
        machine.apply(entries);
    }

    public Reply applyAt(long at, Request request) {
        index = at;
        StateMachine.Entry entry = new StateMachine.Entry(at, 1, CommandCodec.encode(request));
        return CommandCodec.decodeReply(machine.apply(List.of(entry)).get(0));
    }

    public static ItemKey key(int table, int hash, int... key) {
        byte[] bytes = new byte[key.length];
        for (int i = 0; i < key.length; i++) {
            bytes[i] = (byte) key[i];
        }
        return new ItemKey(table, hash, new Bytes(bytes));
    }

    /** Returns an unconditional put without return values, for a table without indexes. */
    public static Command put(ItemKey key, Bytes item) {
        return put(key, item, false);
    }

    public static Command put(ItemKey key, Bytes item, boolean returnOld) {
        return new Command.PutItem(write(key, returnOld), item);
    }

    public static Command delete(ItemKey key) {
        return new Command.DeleteItem(write(key, false));
    }

    private static ItemWrite write(ItemKey key, boolean returnOld) {
        return new ItemWrite(key, null, new ItemWrite.Returns(returnOld, false, false), null);
    }

    /** The reply to a put that created an item. Sizes are those of {@link #item}. */
    public static Reply created(int length) {
        return new Reply.Written(null, null, new Reply.Footprint(0, length + 1, List.of(), 0));
    }

    /** The reply to a put that requested the old item. */
    public static Reply replaced(int oldLength, int newLength) {
        return new Reply.Written(
                item(oldLength), null, new Reply.Footprint(oldLength + 1, newLength + 1, List.of(), 0));
    }

    /** An item of {@code length + 1} bytes. */
    public static Bytes item(int length) {
        return new Bytes(ItemCodec.encode(new Item(Map.of("a", new AttributeValue.S("x".repeat(length))))));
    }

    public static TableDefinition definition(String name, boolean isProtected) {
        return definition(name, Options.NONE.withSimple(SimpleSettings.NONE.withDeletionProtection(isProtected)));
    }

    public static TableDefinition definition(String name, Options options) {
        return new TableDefinition(
                name,
                List.of(new AttributeDefinition("pk", KeyType.S), new AttributeDefinition("sk", KeyType.N)),
                List.of(new KeyElement("pk", Role.HASH), new KeyElement("sk", Role.RANGE)),
                List.of(),
                List.of(),
                BillingMode.PAY_PER_REQUEST,
                null,
                options);
    }
}
