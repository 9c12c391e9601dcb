package dev.tepui.e2e.bench.scenario;

import dev.tepui.e2e.bench.load.Orders;
import dev.tepui.e2e.bench.system.PostgresCluster;
import java.io.IOException;

/** The tables of {@link Orders} in PostgreSQL: the key in two columns, and the item as JSON. */
record PostgresJobs(PostgresCluster postgres) {

    void create(String table) {
        postgres.sql("CREATE TABLE %s (pk text, sk text, item jsonb, PRIMARY KEY (pk, sk))".formatted(table));
    }

    /** Creates an empty table, and the files for {@link #load} under its name. */
    void prepare(String table, Orders orders) throws IOException {
        orders.writeRows(postgres.directory().resolve(table));
        create(table);
    }

    void load(String table) {
        postgres.sql(copy(table, table));
    }

    /** Inserts the rows of another table's files, or replaces those that exist. */
    void upsert(String table, String files) {
        postgres.sql("""
                CREATE TEMPORARY TABLE input (LIKE %1$s);
                %2$s;
                INSERT INTO %1$s SELECT * FROM input ON CONFLICT (pk, sk) DO UPDATE SET item = excluded.item
                """.formatted(table, copy("input", files)));
    }

    private String copy(String table, String files) {
        return "COPY %s FROM PROGRAM 'gzip -dc %s/*'"
                .formatted(table, postgres.directory().resolve(files));
    }
}
