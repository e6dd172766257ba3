package bandera.internal;

import bandera.BanderaClient;
import bandera.BanderaException;
import bandera.ClientBuilder;
import bandera.Details;
import bandera.ErrorCode;
import bandera.EvaluationContext;
import bandera.Event;
import bandera.Notification;
import bandera.Reason;
import bandera.State;
import bandera.Subscription;
import bandera.internal.json.Document;
import bandera.internal.transport.NodeException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The life cycle of the OpenFeature provider, without OpenFeature's types. It is thread-safe. */
public final class ProviderCore {
    // OpenFeature sets the status after the initialization, without a signal, and would overwrite an earlier event.
    private static final Executor AFTER_INITIALIZATION =
            CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS, Runnable::run);

    private final ClientBuilder builder;
    private final Emitter emitter;
    private volatile BanderaClient client;
    private volatile Forwarder running;
    private Subscription subscription = () -> { };

    private ProviderCore(ClientBuilder builder, BanderaClient client, Emitter emitter) {
        this.builder = builder;
        this.client = client;
        this.emitter = emitter;
    }

    /** Returns a core that builds a client at each start, and closes it at the shutdown. */
    public static ProviderCore owning(ClientBuilder builder, Emitter emitter) {
        return new ProviderCore(Objects.requireNonNull(builder), null, emitter);
    }

    /** Returns a core that uses the application's client, and only flushes it at the shutdown. */
    public static ProviderCore borrowing(BanderaClient client, Emitter emitter) {
        return new ProviderCore(null, Objects.requireNonNull(client), emitter);
    }

    /** Returns the status after a failed initialization. */
    public static Kind statusAfter(BanderaException failure) {
        boolean rejected = failure.getCause() instanceof NodeException cause && cause.rejectsToken();
        return rejected || failure.getCode() == ErrorCode.INVALID_CONFIGURATION ? Kind.FATAL : Kind.ERROR;
    }

    /** Waits until the client is ready, and then emits its events. It throws if there are no flags. */
    public void initialize(Duration timeout) {
        Forwarder forwarder = new Forwarder();
        synchronized (this) {
            subscription.close();
            if (running == null && builder != null) {
                client = builder.build();
            }
            running = forwarder;
        }
        try {
            client.waitUntilReady(timeout);
            forwarder.status = Kind.READY;
        } finally {
            synchronized (this) {
                if (running == forwarder) {
                    subscription = client.subscribe(forwarder);
                    AFTER_INITIALIZATION.execute(() -> forwarder.released.complete(null));
                }
            }
        }
    }

    /** Ends the events, and sends the last report. The core can then be initialized again. */
    public synchronized void shutdown() {
        if (running == null) {
            return;
        }
        running = null;
        subscription.close();
        try {
            if (builder == null) {
                client.flush();
            } else {
                client.close();
            }
        } catch (BanderaException e) {
            // The application's client keeps trying, or has been closed with its own last report.
        }
    }

    /** Evaluates a flag for a flattened context. */
    public <T> Details<T> evaluate(Getter<T> getter, String key, Map<String, ?> context, T fallback) {
        if (client == null) {
            return new Details<>(key, fallback, null, Reason.ERROR, ErrorCode.PROVIDER_NOT_READY,
                    "the provider is not initialized", 0, Map.of());
        }
        return getter.get(client, key, EvaluationContext.fromMap(context), fallback);
    }

    /** Counts an event. Its metadata has the fields except flag and variant, and the members of a field metadata. */
    public void track(String name, Map<String, ?> context, double value, Map<String, ?> fields) {
        Map<String, Object> metadata = new LinkedHashMap<>(fields);
        String flag = metadata.remove("flag") instanceof String text ? text : "";
        String variant = metadata.remove("variant") instanceof String text ? text : "";
        if (metadata.get("metadata") instanceof Map) {
            metadata.putAll(Document.of(metadata.remove("metadata")).members());
        }
        if (client != null) {
            client.track(new Event(name, flag, variant, value, metadata), EvaluationContext.fromMap(context));
        }
    }

    /** A status of OpenFeature, or a change of flags. */
    public enum Kind { READY, STALE, ERROR, FATAL, CHANGED }

    /** Passes events to OpenFeature. */
    public interface Emitter {
        /** Receives READY, STALE, or CHANGED with its flags. */
        void emit(Kind kind, List<String> flags);
    }

    /** A method such as {@code BanderaClient::stringDetails}. */
    public interface Getter<T> {
        /** Evaluates a flag. */
        Details<T> get(BanderaClient client, String key, EvaluationContext context, T fallback);
    }

    /** Problems are no events: a client with flags is ready or stale, and one without has failed to initialize. */
    private final class Forwarder implements Consumer<Notification> {
        private final CompletableFuture<Void> released = new CompletableFuture<>();
        private Kind status = Kind.ERROR;

        @Override
        public void accept(Notification notification) {
            released.join();
            if (running != this || notification.state() == State.NOT_READY) {
                return;
            }
            Kind next = notification.state() == State.LIVE ? Kind.READY : Kind.STALE;
            if (next != status) {
                status = next;
                emitter.emit(next, List.of());
            }
            if (notification.kind() == Notification.Kind.CHANGED) {
                emitter.emit(Kind.CHANGED, notification.flags());
            }
        }
    }
}
