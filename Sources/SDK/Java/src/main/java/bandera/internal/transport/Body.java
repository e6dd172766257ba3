package bandera.internal.transport;

import bandera.ErrorCode;
import bandera.internal.base.Moment;
import bandera.internal.base.Time;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The body of a response, with the read timeout that the JDK's own stream lacks. It also rejects bytes that it reads
 * after a long pause, because they can have waited in the socket of a frozen process.
 */
public final class Body extends InputStream implements HttpResponse.BodySubscriber<Body> {
    private static final Object END = new Object();
    private static final Object REQUEST_MORE = new Object();

    // Holds buffers, a failure, and the two markers. The demand bounds it.
    private final BlockingQueue<Object> queue = new LinkedBlockingQueue<>();
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private final long deadline;
    private volatile Moment heard = Moment.now();
    private volatile boolean complete;
    private ByteBuffer current = ByteBuffer.allocate(0);

    Body(long deadline) {
        this.deadline = deadline;
    }

    /** Returns the failure of a node that sends nothing. */
    public static NodeException silence() {
        return new NodeException(ErrorCode.UNAVAILABLE, "the node was silent for too long");
    }

    /** Returns when the last bytes were read. */
    public Moment heard() {
        return heard;
    }

    /** Returns whether the response has paused for longer than a healthy stream does. */
    public boolean isSilent() {
        return heard.age() > Time.SILENCE_MAX;
    }

    @Override
    public int read() throws IOException {
        return fill() ? current.get() & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0 || !fill()) {
            return length == 0 ? 0 : -1;
        }
        int count = Math.min(length, current.remaining());
        current.get(into, offset, count);
        return count;
    }

    /** Closes the connection, unless the body is complete. */
    @Override
    public void close() {
        if (!complete) {
            subscription.thenAccept(Flow.Subscription::cancel);
            onComplete();
        }
    }

    @Override
    public CompletionStage<Body> getBody() {
        return CompletableFuture.completedFuture(this);
    }

    @Override
    public void onSubscribe(Flow.Subscription source) {
        subscription.complete(source);
        source.request(4);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        queue.addAll(buffers);
        queue.add(REQUEST_MORE);
    }

    @Override
    public void onError(Throwable failure) {
        queue.add(failure);
    }

    @Override
    public void onComplete() {
        complete = true;
        queue.add(END);
    }

    private boolean fill() throws IOException {
        while (current != null && !current.hasRemaining()) {
            Object next = take();
            if (next instanceof Throwable failure) {
                throw new IOException("the connection was lost", failure);
            } else if (next != REQUEST_MORE) {
                current = next == END ? null : (ByteBuffer) next;
            } else if (!complete) {
                subscription.join().request(1);
            }
        }
        return current != null;
    }

    private Object take() throws IOException {
        try {
            long patience = Math.min(Time.SILENCE_MAX - heard.age(), deadline - Time.now());
            Object next = queue.poll(patience, TimeUnit.MILLISECONDS);
            Moment now = Moment.now();
            if (next == null || isSilent()) {
                throw silence();
            }
            heard = now;
            return next;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
