package dev.tepui.storage.group.consensus.raft.snapshot;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.util.Endpoint;
import dev.tepui.storage.group.consensus.StateMachine;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/** JRaft's local snapshot storage, except that snapshots for other replicas are exported on demand. */
public final class ExportingSnapshotStorage extends LocalSnapshotStorage {
    private static final AtomicLong EXPORTS = new AtomicLong();

    private final Source machine;
    private final Path exports;
    private final Path incoming;
    private final RaftOptions raftOptions;
    private final Endpoint endpoint;
    private final Sources sources;

    public ExportingSnapshotStorage(
            Path directory, Path exports, Endpoint endpoint, RaftOptions raftOptions, Sources sources) {
        super(directory.toString(), null, raftOptions);
        this.machine = sources.machine();
        this.sources = sources;
        this.exports = exports;
        this.incoming = new SnapshotDirectory(directory).incoming().resolve(SavedPosition.STATE);
        this.raftOptions = raftOptions;
        this.endpoint = endpoint;
        setServerAddr(endpoint);
        setSnapshotThrottle(sources.downloads());
    }

    /** The replica whose state is exported. */
    public interface Source {
        int group();

        StateMachine delegate();

        /** The exports in progress. */
        Set<GroupExport> exports();
    }

    /** The state machine to export, the threads that write the export, and the limits of transfers. */
    public record Sources(Source machine, Executor storageThreads, SnapshotLimits limits, DownloadThrottle downloads) {}

    Endpoint endpoint() {
        return endpoint;
    }

    RaftOptions raftOptions() {
        return raftOptions;
    }

    GroupExport export(SnapshotMeta meta) {
        Path directory = exports.resolve(machine.group() + "-" + EXPORTS.incrementAndGet());
        return new GroupExport(sources, directory, raftOptions, meta);
    }

    @Override
    public SnapshotCopier startToCopyFrom(String uri, SnapshotCopierOptions options) {
        sources.downloads().beginDownload();
        SnapshotCopier copier = super.startToCopyFrom(uri, options);
        if (copier != null) {
            DownloadWatch.start(copier, incoming, sources.limits().received());
        }
        return copier;
    }

    @Override
    public SnapshotReader open() {
        SnapshotReader local = super.open();
        return local == null ? null : new ExportingSnapshotReader(this, (LocalSnapshotReader) local);
    }
}
