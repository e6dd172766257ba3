package bandera.internal.base;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Calls the application's logger in order on one thread, so a blocked logger stops no stream and no evaluation. */
public final class Log {
    private static final int BACKLOG_MAX = 1_024;
    private static final long FLUSH_TIMEOUT = 1_000;

    private final System.Logger logger;
    private final Executor writer = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(BACKLOG_MAX), Tasks::daemon, new ThreadPoolExecutor.DiscardPolicy());

    /** Creates a log, whose thread ends when it is idle. */
    public Log(System.Logger logger) {
        this.logger = logger;
    }

    /** Queues a message, or discards it if the backlog is full. The cause can be null. */
    public void write(System.Logger.Level level, String message, Throwable cause) {
        writer.execute(() -> {
            try {
                logger.log(level, message, cause);
            } catch (RuntimeException e) {
                // There is no other place to report a logger that fails.
            }
        });
    }

    /** Waits briefly for the queued messages, which an exit would lose. It also waits on an interrupted thread. */
    public void flush() {
        CountDownLatch written = new CountDownLatch(1);
        writer.execute(written::countDown);
        boolean interrupted = Thread.interrupted();
        try {
            written.await(FLUSH_TIMEOUT, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
