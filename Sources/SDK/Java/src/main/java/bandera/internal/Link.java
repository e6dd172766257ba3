package bandera.internal;

import bandera.internal.base.Tasks;
import bandera.internal.base.Time;
import bandera.internal.connection.Watcher;
import bandera.internal.files.CacheFile;
import bandera.internal.state.ClusterClock;
import bandera.internal.state.Store;
import bandera.internal.transport.Settings;
import bandera.internal.transport.Transport;
import bandera.internal.usage.Recorder;
import bandera.internal.usage.Reporter;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The parts of a client that need a cluster. The reporter and the cache can be null. */
record Link(Transport transport, Watcher watcher, Reporter reporter, CacheFile cache) {
    private static final long CLOSE_TIMEOUT = 1_000;

    static Link start(Settings settings, Store store, ClusterClock clock, Recorder recorder, Tasks tasks) {
        Transport transport = new Transport(settings);
        CacheFile cache = settings.cacheFile() == null ? null : new CacheFile(settings, store);
        List<String> remembered = cache == null ? List.of() : cache.load();
        Watcher watcher = new Watcher(settings, remembered, store, clock, transport, tasks);
        tasks.start(watcher::run);
        if (cache != null) {
            tasks.start(() -> cache.keepSaving(watcher::urls));
        }
        Reporter reporter = recorder == null ? null : new Reporter(recorder, transport, watcher, store.notifier());
        if (reporter != null) {
            reporter.start(tasks);
        }
        return new Link(transport, watcher, reporter, cache);
    }

    /** Sends the last report and the last acknowledgement side by side, while the stream is open. */
    void close(Tasks tasks) {
        long deadline = Time.now() + CLOSE_TIMEOUT;
        CountDownLatch done = new CountDownLatch(2);
        tasks.start(() -> {
            watcher.leave();
            done.countDown();
        });
        tasks.start(() -> {
            if (reporter != null) {
                reporter.finish(deadline);
            }
            done.countDown();
        });
        // A program often closes its client because it was interrupted, and still wants the last report.
        boolean interrupted = Thread.interrupted();
        try {
            if (cache != null) {
                cache.save(watcher.urls());
            }
            done.await(deadline - Time.now(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            interrupted = true;
        }
        transport.close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
