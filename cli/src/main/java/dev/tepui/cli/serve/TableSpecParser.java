package dev.tepui.cli.serve;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import dev.tepui.crd.definition.CreateTableShape;
import dev.tepui.crd.v1alpha1.TableSpec;
import dev.tepui.storage.node.standalone.DeclaredTable.RejectedException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts the spec of a manifest to a {@link TableSpec}, and rejects unknown fields and wrong types as kubectl does.
 */
final class TableSpecParser {
    /** Far more than any valid spec has. YAML aliases can make a small file cyclic or expand it exponentially. */
    private static final int VALUES_MAX = 100_000;

    /** Enough for a sample item with 32 levels. */
    private static final int DEPTH_MAX = 80;

    private static final Pattern FIELD = Pattern.compile("[a-zA-Z]\\w*");

    private final ObjectMapper json = JsonMapper.builder()
            .annotationIntrospector(new StrictAnnotations())
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
            .withCoercionConfig(
                    LogicalType.Textual,
                    text -> text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .build();

    /** The resource classes ignore unknown fields, so that an operator can read the resources of a newer release. */
    private static final class StrictAnnotations extends JacksonAnnotationIntrospector {
        @Override
        public JsonIgnoreProperties.Value findPropertyIgnoralByName(MapperConfig<?> config, Annotated annotated) {
            return super.findPropertyIgnoralByName(config, annotated).withoutIgnoreUnknown();
        }
    }

    /** Throws {@link RejectedException} with the path of the first invalid field. */
    TableSpec parse(String source, Object yaml) {
        return parse(source, yaml, path -> "spec." + path);
    }

    /** {@code naming} turns the path of a field into the name that the file has for it. */
    private TableSpec parse(String source, Object yaml, UnaryOperator<String> naming) {
        if (!(yaml instanceof Map<?, ?> fields)) {
            throw new RejectedException(source, "spec is required and must be an object");
        }
        checkStructure(source, fields, 0, VALUES_MAX);
        TableSpec spec = convert(source, fields, naming);
        // A misspelled field has been reported as unknown by now.
        for (String field : List.of("tableName", "attributeDefinitions", "keySchema")) {
            if (fields.get(field) == null) {
                throw new RejectedException(source, naming.apply(field) + " is required");
            }
        }
        return spec;
    }

    /** Converts the members of a CreateTable request. */
    TableSpec parseRequest(String source, JsonNode request) {
        return parse(
                source,
                json.convertValue(CreateTableShape.rename(request, CreateTableShape::fieldOf), Map.class),
                path -> FIELD.matcher(path).replaceAll(field -> CreateTableShape.memberOf(field.group())));
    }

    /** Converts a part of a YAML document, unless it is too large. */
    JsonNode checkedJson(String source, Object yaml) {
        checkStructure(source, yaml, 0, VALUES_MAX);
        return json.valueToTree(yaml);
    }

    private TableSpec convert(String source, Map<?, ?> fields, UnaryOperator<String> naming) {
        try {
            return json.convertValue(fields, TableSpec.class);
        } catch (IllegalArgumentException e) {
            throw new RejectedException(
                    source,
                    e.getCause() instanceof JsonMappingException cause ? describe(cause, naming) : e.getMessage());
        }
    }

    JsonNode toJson(Object value) {
        return json.valueToTree(value);
    }

    /** Returns how many more values are allowed. */
    private static int checkStructure(String source, Object value, int depth, int allowed) {
        if (depth > DEPTH_MAX || allowed <= 0) {
            throw new RejectedException(source, "spec is too large or too deeply nested");
        }
        int left = allowed - 1;
        if (value instanceof Map<?, ?> fields) {
            for (Object field : fields.values()) {
                left = checkStructure(source, field, depth + 1, left);
            }
        } else if (value instanceof List<?> elements) {
            for (Object element : elements) {
                if (element == null) {
                    throw new RejectedException(source, "a list in spec has an empty element");
                }
                left = checkStructure(source, element, depth + 1, left);
            }
        }
        return left;
    }

    private static String describe(JsonMappingException failure, UnaryOperator<String> naming) {
        String steps = failure.getPath().stream()
                .map(step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
                .collect(Collectors.joining());
        String path = naming.apply(steps.replaceFirst("^\\.", ""));
        return switch (failure) {
            case UnrecognizedPropertyException unknown -> "unknown field " + path;
            case MismatchedInputException wrong
            when wrong.getTargetType() != null -> path + " must be " + describe(wrong.getTargetType());
            default -> path + " is invalid: " + failure.getOriginalMessage();
        };
    }

    private static String describe(Class<?> type) {
        if (type.isEnum()) {
            return "one of " + Arrays.toString(type.getEnumConstants());
        }
        if (type == String.class) {
            return "a string";
        }
        if (type == Boolean.class || type == boolean.class) {
            return "true or false";
        }
        if (Number.class.isAssignableFrom(type) || type.isPrimitive()) {
            return "an integer";
        }
        return List.class.isAssignableFrom(type) ? "a list" : "an object";
    }
}
