package dev.tepui.e2e.bench.system;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.KnnFloatVectorField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.index.StoredFields;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.KnnFloatVectorQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.MMapDirectory;
import org.apache.lucene.util.IOUtils;

/**
 * Stores vectors of length 1 in Lucene's HNSW index with default settings, under best-case conditions: the vectors put
 * between two refreshes form one HNSW graph, and segments are never merged. The calling thread does all the work.
 */
public final class LuceneHnsw implements Closeable {
    private static final String ID = "id";
    private static final String VECTOR = "vector";
    private static final Term RARE = new Term("kind", "rare");

    /** The number of candidates that a search explores. */
    private static final int WIDTH = 100;

    /** Close to the maximum that Lucene accepts. */
    private static final int BUFFER_MIB = 1_900;

    private final Directory directory;
    private final IndexWriter writer;
    private DirectoryReader reader;

    /** Creates an empty index in the given directory. */
    LuceneHnsw(Path files) throws IOException {
        directory = new MMapDirectory(files);
        writer = new IndexWriter(
                directory,
                new IndexWriterConfig().setRAMBufferSizeMB(BUFFER_MIB).setMergePolicy(NoMergePolicy.INSTANCE));
        reader = DirectoryReader.open(writer);
    }

    /** Adds a vector, or replaces the one with the same id. */
    public void put(int id, float[] vector, boolean isRare) throws IOException {
        Document document = new Document();
        document.add(new StringField(ID, Integer.toString(id), Field.Store.YES));
        document.add(new KnnFloatVectorField(VECTOR, vector, VectorSimilarityFunction.DOT_PRODUCT));
        if (isRare) {
            document.add(new StringField(RARE.field(), RARE.text(), Field.Store.NO));
        }
        writer.updateDocument(new Term(ID, Integer.toString(id)), document);
    }

    /** Makes all added vectors searchable. */
    public void refresh() throws IOException {
        reader.close();
        reader = DirectoryReader.open(writer);
    }

    /** Returns the ids of the approximate nearest neighbours. */
    public List<Integer> nearest(float[] wanted, int count, boolean onlyRare) throws IOException {
        Query query = new KnnFloatVectorQuery(VECTOR, wanted, WIDTH, onlyRare ? new TermQuery(RARE) : null);
        StoredFields fields = reader.storedFields();
        List<Integer> ids = new ArrayList<>();
        for (ScoreDoc found : new IndexSearcher(reader).search(query, count).scoreDocs) {
            ids.add(Integer.valueOf(fields.document(found.doc).get(ID)));
        }
        return ids;
    }

    /** Returns the size of the index files, which searches need in memory. */
    public long bytes() throws IOException {
        long bytes = 0;
        for (String file : directory.listAll()) {
            bytes += directory.fileLength(file);
        }
        return bytes;
    }

    @Override
    public void close() throws IOException {
        IOUtils.close(reader, writer, directory);
    }
}
