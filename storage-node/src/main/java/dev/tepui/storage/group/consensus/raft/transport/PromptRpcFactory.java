package dev.tepui.storage.group.consensus.raft.transport;

import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;

/** A JRaft service provider that replaces JRaft's transport with {@link PromptRpcClient}s. */
@SPI(name = "prompt", priority = 10)
public final class PromptRpcFactory implements RaftRpcFactory {
    /** Does nothing, because {@link MemberFrame} finds the parser of a message by its name. */
    @Override
    public void registerProtobufSerializer(String className, Object... arguments) {}

    @Override
    public RpcClient createRpcClient(ConfigHelper<RpcClient> helper) {
        return new PromptRpcClient();
    }

    @Override
    public RpcServer createRpcServer(Endpoint endpoint, ConfigHelper<RpcServer> helper) {
        throw new UnsupportedOperationException("RaftPort serves all groups");
    }
}
