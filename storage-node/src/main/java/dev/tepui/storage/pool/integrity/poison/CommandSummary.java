package dev.tepui.storage.pool.integrity.poison;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.CommandCodec;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;

/**
 * Names a command and its tables for an administrator, without keys or values. It finds the tables by the names of
 * record components, so that a new command needs no case here. Pure.
 *
 * @param tableNumbers of tables or global indexes; a starting member may not know their names yet
 */
public record CommandSummary(String operation, List<Integer> tableNumbers, List<String> tableNames) {

    public static CommandSummary of(byte[] request) {
        Command command;
        try {
            command = CommandCodec.decodeRequest(request).command();
        } catch (RuntimeException | StackOverflowError undecodable) {
            // This is also why applying has failed, which has been logged.
            return new CommandSummary("UnknownCommand", List.of(), List.of());
        }
        return new CommandSummary(
                operation(command), references(command, Integer.class), references(command, String.class));
    }

    /** The names of the command's tables. */
    public List<String> tables(Catalogue catalogue) {
        Stream<String> numbered = catalogue.allTables().stream()
                .filter(table -> tableNumbers.contains(table.number())
                        || table.consumers().indexes().all().stream()
                                .anyMatch(index -> tableNumbers.contains(index.number())))
                .map(Table::name);
        return Stream.concat(tableNames.stream(), numbered).distinct().sorted().toList();
    }

    private static String operation(Command command) {
        return command instanceof Command.IfTableIs pinned
                ? operation(pinned.command())
                : command.getClass().getSimpleName();
    }

    private static <T> List<T> references(Command command, Class<T> type) {
        return referencesIn("", command)
                .filter(type::isInstance)
                .map(type::cast)
                .distinct()
                .toList();
    }

    private static Stream<Object> referencesIn(String component, Object value) {
        return switch (value) {
            case Integer number when component.equals("table") || component.equals("index") -> Stream.of(number);
            case String name when component.equals("table") -> Stream.of(name);
            case Command.OfItem action -> Stream.of(action.write().key().table());
            case Command.ChangeTable change -> Stream.of(change.name());
            case Command.BeginDeleteTable delete -> Stream.of(delete.name());
            case Command.IfTableIs pinned -> Stream.of(pinned.name());
            case TableDefinition definition -> Stream.of(definition.name());
            case List<?> elements -> elements.stream().flatMap(element -> referencesIn(component, element));
            case Command command ->
                Stream.of(command.getClass().getRecordComponents())
                        .flatMap(part -> referencesIn(part.getName(), valueOf(part, command)));
            case null, default -> Stream.empty();
        };
    }

    private static Object valueOf(RecordComponent component, Command command) {
        try {
            return component.getAccessor().invoke(command);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + component, e);
        }
    }
}
