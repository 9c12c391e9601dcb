package dev.tepui.storage.pool.request.transaction;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * A model checker that explores every order of events by depth-first search. The model is deterministic, so each path
 * is replayed from the start. Equivalent states are expanded only once.
 */
final class Exploration {
    /** An event that may happen next. */
    record Event(String name, Runnable what) {}

    /** The system under exploration. */
    interface Model {
        /** Returns the possible next events, always the same for the same path; empty in a final state. */
        List<Event> events();

        /** Checks the invariants. Called after every event, once for each path. */
        void check();

        /** Checks the conditions for a final state. */
        void checkEnd();

        /** Returns a signature that is equal for states with the same future. */
        String signature();
    }

    /**
     * The statistics of an exploration.
     *
     * @param ends the number of paths followed to their end
     * @param states the number of distinct states visited
     */
    record Seen(int ends, int states) {}

    private static final int STEPS_MAX = 200;

    private final Supplier<Model> begin;
    private final Set<UUID> known = new HashSet<>();
    private int ends;

    private Exploration(Supplier<Model> begin) {
        this.begin = begin;
    }

    /** Explores all paths. A failure reports its path. */
    static Seen all(Supplier<Model> begin) {
        Exploration exploration = new Exploration(begin);
        List<Integer> path = new ArrayList<>();
        do {
            exploration.follow(path);
        } while (!path.isEmpty());
        return new Seen(exploration.ends, exploration.known.size());
    }

    /** There are too many signatures to store in full. */
    private static UUID digest(String signature) {
        return UUID.nameUUIDFromBytes(signature.getBytes(StandardCharsets.UTF_8));
    }

    /** Replays a path, continues with the first event at each step, and then updates {@code path} to the next one. */
    private void follow(List<Integer> path) {
        Model model = begin.get();
        List<Integer> choices = new ArrayList<>();
        List<String> names = new ArrayList<>();
        int step = 0;
        // The model is deterministic, so everything before the path's last choice has already been checked.
        int checked = path.size() - 1;
        try {
            while (true) {
                List<Event> events = model.events();
                if (events.isEmpty()) {
                    model.checkEnd();
                    ends++;
                    break;
                }
                if (step == STEPS_MAX) {
                    throw new AssertionError("no end after " + STEPS_MAX + " steps");
                }
                if (step == path.size()) {
                    if (!known.add(digest(model.signature()))) {
                        break;
                    }
                    path.add(0);
                }
                choices.add(events.size());
                Event event = events.get(path.get(step++));
                names.add(event.name());
                event.what().run();
                if (step > checked) {
                    model.check();
                }
            }
        } catch (RuntimeException | AssertionError failure) {
            throw new AssertionError("path: " + String.join("; ", names), failure);
        }
        while (!path.isEmpty() && path.getLast() + 1 == choices.get(path.size() - 1)) {
            path.removeLast();
        }
        if (!path.isEmpty()) {
            path.set(path.size() - 1, path.getLast() + 1);
        }
    }
}
