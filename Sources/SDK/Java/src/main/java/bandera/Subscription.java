package bandera;

/** The registration of a listener. */
public interface Subscription extends AutoCloseable {
    /** Removes the listener. A call that has begun continues. */
    @Override
    void close();
}
