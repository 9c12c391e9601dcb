package dev.tepui.cli.manifest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.cli.failure.CommandException;
import dev.tepui.cli.failure.ExitCode;

/** Parses the items, keys and names of the command line. */
public final class AttributeValues {
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private AttributeValues() {}

    /** Parses attributes in DynamoDB JSON. A plain string, number or boolean stands for a value of that type. */
    public static ObjectNode of(String option, String text) {
        ObjectNode typed = JSON.createObjectNode();
        object(option, text).forEachEntry((name, value) -> {
            switch (value.getNodeType()) {
                case STRING -> typed.putObject(name).set("S", value);
                case NUMBER -> typed.putObject(name).put("N", value.asText());
                case BOOLEAN -> typed.putObject(name).set("BOOL", value);
                default -> typed.set(name, value);
            }
        });
        return typed;
    }

    /** Parses the JSON object that an option has. */
    public static ObjectNode object(String option, String text) {
        try {
            if (JSON.readTree(text) instanceof ObjectNode object) {
                return object;
            }
            throw new CommandException(ExitCode.USAGE, option + " must be a JSON object, such as '{\"id\": \"ada\"}'.");
        } catch (JsonProcessingException invalid) {
            throw new CommandException(ExitCode.USAGE, option + " is not valid JSON: " + invalid.getOriginalMessage());
        }
    }
}
