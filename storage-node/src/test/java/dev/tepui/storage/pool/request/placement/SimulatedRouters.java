package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.model.identity.Account;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.pool.request.admission.Admission;
import dev.tepui.storage.simulation.FakeNetwork;
import dev.tepui.storage.simulation.VirtualTime;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Starts routers that serve each other's requests on a simulated network. */
record SimulatedRouters(VirtualTime time, RandomGenerator random, FakeNetwork network) {
    Router start(Supplier<Placement> placement, Member self, LocalReplicas local) {
        return start(placement, self, local, Runnable::run);
    }

    Router start(Supplier<Placement> placement, Member self, LocalReplicas local, Executor searchers) {
        Router router = new Router(new Router.Parts(
                placement,
                self,
                local,
                network.at(self.address()),
                time,
                new Admission(time, 2, () -> -1, table -> Account.OWNER),
                new ReadThreads(Runnable::run, Runnable::run, searchers),
                new RequestFactory(random, () -> 1),
                random,
                RetryLimits.standard()));
        network.at(self.address()).handle(new ForwardedRequests(router)::handle);
        return router;
    }
}
