package bandera.internal.base;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs background work on daemon threads. An interrupt ends a task. */
public final class Tasks {
    private final System.Logger logger;
    private final ExecutorService threads =
            new ThreadPoolExecutor(0, Integer.MAX_VALUE, 10, TimeUnit.SECONDS, new SynchronousQueue<>(), work -> {
                Thread thread = new Thread(null, work, "bandera", 0, false);
                thread.setDaemon(true);
                return thread;
            }, new ThreadPoolExecutor.DiscardPolicy());

    /** Creates a pool without threads. */
    public Tasks(System.Logger logger) {
        this.logger = logger;
    }

    /** Starts a task, unless the pool is closed. */
    public Future<?> start(Task task) {
        return threads.submit(() -> {
            try {
                task.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException | Error e) {
                log(System.Logger.Level.ERROR, "a background task failed", e);
            }
        });
    }

    /** Writes to the application's logger. The cause can be null. */
    public void log(System.Logger.Level level, String message, Throwable cause) {
        try {
            logger.log(level, message, cause);
        } catch (RuntimeException e) {
            // A logger that fails must end neither an evaluation nor the stream, and there is nowhere else to tell.
        }
    }

    /** Interrupts all tasks. */
    public void close() {
        threads.shutdownNow();
    }

    /** Work that can wait. */
    public interface Task {
        /** Does the work. */
        void run() throws InterruptedException;
    }
}
