package dev.tepui.storage.group.consensus.raft;

import dev.tepui.storage.group.consensus.Consensus;
import dev.tepui.storage.group.store.memory.MemoryStore;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.simulation.consensus.SimulatedGroups;
import dev.tepui.storage.simulation.kernel.EventLoop;
import dev.tepui.storage.simulation.kernel.Links;
import dev.tepui.storage.simulation.kernel.SimulatedProcess;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.io.TempDir;

class SimulatedContractTest extends ConsensusContract {
    private record Member(SimulatedProcess process, Consensus engine, RegisterMachine machine) {}

    private final EventLoop loop = new EventLoop(Seed.of(SimulatedContractTest.class));
    private final Map<Integer, Member> members = new HashMap<>();
    private final Map<Integer, MemoryStore> stores = new HashMap<>();

    @TempDir
    private Path directory;

    private SimulatedGroups groups;

    @Override
    void run(Runnable test) {
        groups = new SimulatedGroups(new Links(loop), directory);
        loop.run(test).ifPresent(failure -> {
            throw new AssertionError(failure);
        });
    }

    @Override
    void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            loop.pause(20);
        }
    }

    @Override
    void start(int member, List<String> voters) {
        SimulatedProcess process = new SimulatedProcess(loop, "member" + member, () -> 0);
        RegisterMachine machine = new RegisterMachine(stores.computeIfAbsent(member, empty -> new MemoryStore()), 0);
        members.put(member, new Member(process, groups.open(process, address(member)), machine));
        engine(member).start(new Consensus.GroupSpec(0, voters, List.of(), machine));
    }

    @Override
    void kill(int member) {
        members.get(member).process().kill();
        stores.put(member, stores.get(member).crashed());
    }

    @Override
    void wipe(int member) {
        stores.remove(member);
        groups.eraseDisk(address(member));
    }

    @Override
    String address(int member) {
        return "member" + member + ":1";
    }

    @Override
    Consensus engine(int member) {
        return members.get(member).engine();
    }

    @Override
    RegisterMachine machine(int member) {
        return members.get(member).machine();
    }
}
