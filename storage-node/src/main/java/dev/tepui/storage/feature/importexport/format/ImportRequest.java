package dev.tepui.storage.feature.importexport.format;

import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.json.StructureJson;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Structure;
import java.util.List;

/**
 * The source, format and target table of an import, parsed from an ImportTable request.
 *
 * @param prefix the key prefix of the source files; may be empty
 * @param table the table to create
 */
public record ImportRequest(
        String bucket, String prefix, Compression compression, InputFormat format, TableDefinition table) {
    /**
     * Parses an ImportTable request.
     *
     * @param model must have been loaded with all operations of this version
     * @throws ApiError with DynamoDB's error if the request is invalid
     */
    public static ImportRequest of(Structure request, ApiModel model) {
        Structure source = request.structure("S3BucketSource");
        String prefix = source.string("S3KeyPrefix");
        String compression = request.string("InputCompressionType");
        TableDefinition table = table(request.structure("TableCreationParameters"), model);
        return new ImportRequest(
                source.string("S3Bucket"),
                prefix == null ? "" : prefix,
                compression == null ? Compression.NONE : Compression.valueOf(compression),
                format(request, table, model),
                table);
    }

    private static TableDefinition table(Structure parameters, ApiModel model) {
        for (Structure index : parameters.structures("GlobalSecondaryIndexes")) {
            if (index.has("WarmThroughput")) {
                throw ApiError.validation(
                        "WarmThroughput is not supported on Global Secondary Indexes via ImportTable");
            }
        }
        JsonText createTable = new JsonText();
        StructureJson.write(createTable, parameters);
        return TableDefinitionJson.definition(RequestReader.read(model.input("CreateTable"), createTable.toBytes()));
    }

    private static InputFormat format(Structure request, TableDefinition table, ApiModel model) {
        String name = request.string("InputFormat");
        Structure options = request.structure("InputFormatOptions");
        if (name.equals("CSV")) {
            return new InputFormat.Csv(csv(options == null ? null : options.structure("Csv"), table));
        }
        if (options != null) {
            throw ApiError.validation(
                    "Invalid Request: Unsupported InputFormatOptions for the given input format: " + name + ".");
        }
        return name.equals("ION") ? new InputFormat.Ion() : InputFormat.DynamoDbJson.of(model);
    }

    private static CsvOptions csv(Structure optionsOrNull, TableDefinition table) {
        String delimiter = optionsOrNull == null ? null : optionsOrNull.string("Delimiter");
        List<String> header = optionsOrNull == null ? List.of() : optionsOrNull.stringList("HeaderList");
        return new CsvOptions(
                delimiter == null ? null : delimiter.charAt(0),
                header.isEmpty() ? null : header,
                table.keySchema().stream().map(KeyElement::attribute).toList(),
                table.attributes());
    }
}
