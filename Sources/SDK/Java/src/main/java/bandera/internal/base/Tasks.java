package bandera.internal.base;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs background work on daemon threads. An interrupt ends a task. */
public final class Tasks {
    private final Log log;
    private final ExecutorService threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 10, TimeUnit.SECONDS,
            new SynchronousQueue<>(), Tasks::daemon, new ThreadPoolExecutor.DiscardPolicy());

    /** Creates a pool without threads. */
    public Tasks(Log log) {
        this.log = log;
    }

    /** Starts a task, unless the pool is closed. */
    public Future<?> start(Task task) {
        return threads.submit(() -> {
            try {
                task.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException | Error e) {
                log.write(System.Logger.Level.ERROR, "a background task failed", e);
            }
        });
    }

    /** Interrupts all tasks. */
    public void close() {
        threads.shutdownNow();
    }

    static Thread daemon(Runnable work) {
        Thread thread = new Thread(null, work, "bandera", 0, false);
        thread.setDaemon(true);
        return thread;
    }

    /** Work that can wait. */
    public interface Task {
        /** Does the work. */
        void run() throws InterruptedException;
    }
}
