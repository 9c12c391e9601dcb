package dev.tepui.storage.simulation.sinks;

import dev.tepui.storage.model.table.Table;
import java.util.SplittableRandom;

/** Provides tables with function sinks to unit tests. */
public final class FunctionTables {
    private FunctionTables() {}

    /** Returns the table {@code orders} with one function sink, whose Secret is named {@code token}. */
    public static Table orders() {
        SinkWorld world = new SinkWorld(new SplittableRandom(1));
        world.declare(new FunctionSink("handler").build());
        return world.table();
    }
}
