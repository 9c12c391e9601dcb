package dev.tepui.cli.command;

import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.kubernetes.Cluster;
import dev.tepui.cli.manifest.Names;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.Table;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/**
 * Implements the completion protocol of kubectl plugins. The arguments are the words typed so far, of which the last is
 * incomplete. The output is one candidate per line, and then a directive for the shell.
 */
@Command(name = "__complete", hidden = true, preprocessor = CompleteCommand.Unparsed.class)
final class CompleteCommand implements Runnable {
    private static final String COMPLETE_FILES = ":0";
    private static final String NO_FILES = ":4";

    @Spec
    private CommandSpec spec;

    /** Keeps the parser from interpreting the words. */
    static final class Unparsed implements IParameterPreprocessor {
        @Override
        public boolean preprocess(
                Stack<String> arguments, CommandSpec command, ArgSpec argument, Map<String, Object> info) {
            arguments.clear();
            return true;
        }
    }

    @Override
    public void run() {
        List<String> all = spec.root().commandLine().getParseResult().originalArgs();
        List<String> typed = new ArrayList<>(all.subList(all.indexOf(spec.name()) + 1, all.size()));
        String partial = typed.isEmpty() ? "" : typed.removeLast();
        CommandLine parser = Plugin.commandLine();
        tolerateErrors(parser);
        ParseResult command = parser.parseArgs(typed.toArray(String[]::new));
        while (command.hasSubcommand()) {
            command = command.subcommand();
        }
        OptionSpec option =
                typed.isEmpty() ? null : command.commandSpec().optionsMap().get(typed.getLast());
        boolean isValue = option != null && option.arity().max() > 0;
        PrintWriter out = spec.commandLine().getOut();
        if (typed.contains("--") || isValue && option.paramLabel().equals("FILE")) {
            out.println(COMPLETE_FILES);
            return;
        }
        (isValue ? values(option) : words(parser.getCommand(), command, partial))
                .filter(candidate -> candidate.startsWith(partial))
                .sorted()
                .forEach(out::println);
        out.println(NO_FILES);
    }

    private static void tolerateErrors(CommandLine command) {
        command.getCommandSpec().parser().collectErrors(true);
        command.getSubcommands().values().forEach(CompleteCommand::tolerateErrors);
    }

    private Stream<String> words(Plugin plugin, ParseResult parsed, String partial) {
        CommandSpec command = parsed.commandSpec();
        if (partial.startsWith("-")) {
            return command.options().stream()
                    .flatMap(option -> Arrays.stream(option.names()))
                    .filter(name -> name.startsWith("--"));
        }
        if (command.positionalParameters().isEmpty()) {
            return command.subcommands().values().stream()
                    .filter(child -> !child.getCommandSpec().usageMessage().hidden())
                    .map(CommandLine::getCommandName);
        }
        if (!parsed.matchedPositionals().isEmpty()) {
            return Stream.empty();
        }
        ArgSpec parameter = command.positionalParameters().getFirst();
        return switch (parameter.paramLabel()) {
            case ClusterCommand.POOL -> names(plugin, StoragePool.class);
            case ClusterCommand.TABLE -> names(plugin, Table.class);
            default -> values(parameter);
        };
    }

    private static Stream<String> values(ArgSpec argument) {
        return argument.completionCandidates() == null
                ? Stream.empty()
                : StreamSupport.stream(argument.completionCandidates().spliterator(), false);
    }

    private static Stream<String> names(Plugin plugin, Class<? extends HasMetadata> type) {
        try (Cluster cluster = plugin.openCluster()) {
            return cluster.list(type).stream().map(Names::of);
        } catch (KubernetesClientException | CommandException e) {
            // An error would garble the line that the user is typing. The completed command reports it.
            return Stream.empty();
        }
    }
}
