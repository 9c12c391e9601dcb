package dev.tepui.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;

/** Converts the bodies of the admin API to and from JSON. It omits nulls and ignores unknown members. Thread-safe. */
public final class AdminCodec {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .defaultPropertyInclusion(JsonInclude.Value.ALL_NON_NULL)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS, MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .withCoercionConfig(
                    LogicalType.Textual,
                    strings -> strings.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .addModule(new SimpleModule()
                    .addSerializer(Double.class, new PlainDecimals())
                    .addSerializer(double.class, new PlainDecimals()))
            .build();

    private AdminCodec() {}

    /** Serializes a body. */
    public static byte[] write(Object body) {
        try {
            return JSON.writeValueAsBytes(body);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Parses a response. A number or flag that an older release does not report is 0 or false.
     *
     * @throws IllegalArgumentException with the reason
     */
    public static <T> T readResponse(byte[] json, Class<T> type) {
        return read(JSON.readerFor(type), json);
    }

    /**
     * Parses a request, which must have all its numbers and flags.
     *
     * @throws IllegalArgumentException with the reason
     */
    public static <T> T readRequest(byte[] json, Class<T> type) {
        return read(JSON.readerFor(type).with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES), json);
    }

    /** Converts a part of a body that mirrors a resource's spec to the class of that part. */
    public static <T> T convert(JsonNode part, Class<T> type) {
        return JSON.convertValue(part, type);
    }

    private static <T> T read(ObjectReader reader, byte[] json) {
        T body;
        try {
            body = reader.readValue(json);
        } catch (IOException e) {
            throw new IllegalArgumentException(describe(e), e);
        }
        if (body == null) {
            throw new IllegalArgumentException("the body is null");
        }
        return body;
    }

    private static String describe(IOException failure) {
        return failure instanceof JsonMappingException mismatch
                        && !mismatch.getPath().isEmpty()
                ? mismatch.getPath().getFirst().getFieldName() + " is missing or has the wrong type"
                : "the body is not a valid JSON object";
    }

    /** Writes times without an exponent. */
    private static final class PlainDecimals extends JsonSerializer<Double> {
        @Override
        public void serialize(Double value, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeNumber(BigDecimal.valueOf(value).toPlainString());
        }
    }
}
