package bandera.internal.connection;

import bandera.ErrorCode;
import bandera.internal.base.Moment;
import bandera.internal.base.Time;
import bandera.internal.evaluation.Ruleset;
import bandera.internal.json.Document;
import bandera.internal.state.Store;
import bandera.internal.stream.EventParser;
import bandera.internal.stream.Message;
import bandera.internal.stream.Receiver;
import bandera.internal.transport.Body;
import bandera.internal.transport.NodeException;
import bandera.internal.transport.Transport;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;

/** One stream, from its dial to its end. It parses and compiles without a lock; the store guards its state. */
final class Session {
    final Candidate target;
    final String resumedId;
    final long snapshotsAtDial;
    final Acknowledgements acknowledgements = new Acknowledgements(new Random());
    final List<Future<?>> tasks = new ArrayList<>();
    String id = "";
    long expiry;
    boolean caughtUp;
    boolean probed;
    volatile boolean ended;
    volatile boolean editFailed;
    volatile Moment heard = Moment.now();

    private final Transport transport;
    private volatile Transport.Events events;
    private Ruleset base;
    private Receiver receiver;

    Session(Transport transport, Candidate target, String resumedId, Ruleset base, long snapshotsAtDial) {
        this.transport = transport;
        this.target = target;
        this.resumedId = resumedId;
        this.base = resumedId.isEmpty() ? null : base;
        this.snapshotsAtDial = snapshotsAtDial;
    }

    /** Passes the stream's events to the watcher, and then its end. */
    void read(Watcher watcher) throws InterruptedException {
        try {
            events = transport.open(target.url, resumedId);
            try (InputStream content = events.content()) {
                parse(content, watcher);
            }
            watcher.end(this, new NodeException(ErrorCode.UNAVAILABLE, "the node ended the stream"), true);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            // Whatever has failed, the client must not be left without a stream.
            watcher.end(this, NodeException.of(e), false);
        }
    }

    void beginReceiving(String environment, long floor) {
        receiver = new Receiver(environment, base, floor);
        base = null;
    }

    boolean isSilent() {
        return events.body().isSilent();
    }

    void cancel() {
        ended = true;
        tasks.forEach(task -> task.cancel(true));
    }

    void keepAcknowledging(Store store, LongSupplier wish) throws InterruptedException {
        while (!ended) {
            Map<String, Object> body;
            synchronized (store) {
                while (Time.now() < acknowledgements.due(wish.getAsLong())) {
                    store.awaitChange(acknowledgements.due(wish.getAsLong()));
                }
                if (store.isClosed()) {
                    return;
                }
                body = acknowledgements.take(id, wish.getAsLong(), Time.now());
            }
            boolean settled = acknowledge(body);
            synchronized (store) {
                acknowledgements.finish(settled, Time.now());
            }
        }
    }

    /** Returns false if a repetition can help. */
    boolean acknowledge(Map<String, Object> body) throws InterruptedException {
        try {
            transport.acknowledge(target.url, events.token(), body);
            return true;
        } catch (NodeException e) {
            return e.code() != ErrorCode.UNAVAILABLE;
        }
    }

    private void parse(InputStream content, Watcher watcher) throws IOException {
        EventParser parser = new EventParser(EventParser.BYTES_MAX);
        byte[] bytes = new byte[16 << 10];
        for (int count = content.read(bytes); count >= 0 && !ended; count = content.read(bytes)) {
            for (Message message : parser.feed(bytes, count)) {
                heard = events.body().heard();
                dispatch(message, watcher);
            }
            // The bytes of a large event show that the node is alive, but a comment can come from a proxy.
            if (!parser.isInsideEvent() && heard.age() > Time.SILENCE_MAX) {
                throw Body.silence();
            }
        }
        if (parser.isInsideEvent()) {
            throw new EOFException("the stream ended inside an event");
        }
    }

    private void dispatch(Message message, Watcher watcher) throws NodeException {
        boolean isHello = "hello".equals(message.name());
        boolean isStatus = isHello || "heartbeat".equals(message.name());
        Document status = Document.parse(isStatus ? message.data() : "{}");
        if (!watcher.admit(this, status)) {
            return;
        }
        try {
            if (isStatus) {
                watcher.hear(this, status, isHello);
            } else {
                watcher.commit(this, receiver.receive(message));
            }
        } catch (IllegalArgumentException e) {
            editFailed = "segment_edit".equals(message.name());
            throw e;
        }
    }
}
