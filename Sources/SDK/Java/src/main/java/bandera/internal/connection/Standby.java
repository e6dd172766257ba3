package bandera.internal.connection;

import bandera.internal.base.Time;
import bandera.internal.state.Store;
import bandera.internal.transport.NodeException;
import bandera.internal.transport.Transport;
import java.util.Random;

/** Keeps an idle connection to the next choice among the nodes, for as long as one stream lasts. */
record Standby(Store store, Plan plan, Transport transport, Session session) {
    private static final long DELAY = 5_000;
    private static final long RETRY_DELAY = 30_000;
    // The JDK closes idle connections after so many seconds.
    private static final long KEEP_ALIVE =
            Long.getLong("jdk.httpclient.keepalive.timeout", Runtime.version().feature() >= 20 ? 30 : 1_200);

    void run(long calmUntil) throws InterruptedException {
        Random random = new Random();
        Candidate failed = null;
        long pause = DELAY;
        Thread.sleep(Math.max(0, calmUntil - Time.now()));
        while (!session.ended) {
            Thread.sleep(random.nextLong(pause, 2 * pause));
            Candidate choice = nextChoice(failed);
            if (choice != null) {
                try {
                    hold(choice, failed);
                } catch (NodeException e) {
                    failed = choice;
                }
                set(null);
                pause = RETRY_DELAY;
            }
        }
    }

    /** The JDK does not report the loss of an idle connection. The next renewal replaces it. */
    private void hold(Candidate choice, Candidate avoided) throws NodeException, InterruptedException {
        while (nextChoice(avoided) == choice) {
            long lifetime = transport.holdStandby(choice.url);
            if (lifetime == 0) {
                return;
            }
            set(choice);
            Thread.sleep(Math.min(lifetime / 2, Math.max(DELAY, KEEP_ALIVE * 1_000 - DELAY)));
        }
    }

    private Candidate nextChoice(Candidate avoided) {
        synchronized (store) {
            return plan.nextChoice(avoided);
        }
    }

    private void set(Candidate choice) {
        synchronized (store) {
            if (!session.ended) {
                plan.standby = choice;
            }
        }
    }
}
