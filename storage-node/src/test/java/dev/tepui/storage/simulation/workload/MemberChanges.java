package dev.tepui.storage.simulation.workload;

import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Situation;
import java.util.ArrayList;
import java.util.List;

/** Replaces members, exchanges a zone, and changes between three and five zones. Some changes are reverted halfway. */
final class MemberChanges implements Workload {
    private static final List<String> ZONES = List.of("a", "b", "c", "d", "e", "f");
    private static final int REVERT_MAX_MILLIS = 3_000;

    private final Scenario scenario;
    private final EventLoop loop;

    MemberChanges(Scenario scenario) {
        this.scenario = scenario;
        loop = scenario.loop;
    }

    @Override
    public void run() {
        scenario.repeat(() -> scenario.changeMembers(() -> {
            if (loop.chance(0.4)) {
                scenario.pool.replace(loop.pick(scenario.pool.members()), this::isReverted);
                loop.reach(Situation.MEMBER_REPLACED);
            } else {
                scenario.pool.changeZones(otherZones(), this::isReverted);
                loop.reach(Situation.ZONES_CHANGED);
            }
        }));
    }

    private List<String> otherZones() {
        List<String> zones = new ArrayList<>(scenario.pool.zones());
        List<String> unused = new ArrayList<>(ZONES);
        unused.removeAll(zones);
        if (loop.chance(0.4)) {
            zones.set(loop.random().nextInt(zones.size()), loop.pick(unused));
        } else if (zones.size() == 3) {
            zones.addAll(unused.subList(0, 2));
        } else {
            zones.remove(loop.pick(zones));
            zones.remove(loop.pick(zones));
        }
        return zones;
    }

    private boolean isReverted() {
        if (loop.chance(0.7)) {
            return false;
        }
        loop.pause(loop.random().nextInt(REVERT_MAX_MILLIS));
        loop.reach(Situation.MEMBER_CHANGE_REVERTED);
        return true;
    }
}
