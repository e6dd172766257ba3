package bandera;

/**
 * One request of a server. It notes the flags that its threads read, and reports the request's latency and failure for
 * each. Repeated reads with the same context and variant count as one evaluation. It is thread-safe.
 */
public interface RequestScope {
    /** Returns the context of evaluations that have none. */
    EvaluationContext getContext();

    /** Makes this thread's evaluations part of the request, until the same thread closes the result. */
    Binding bind();

    /** Reports the request while it continues, such as at a timeout. Only the first report counts. */
    void report(boolean failed);

    /** Reports the request and ends it. Later evaluations count one by one. */
    void end(boolean failed);

    /** Returns a task that is part of the request on any thread. */
    default Runnable wrap(Runnable task) {
        return () -> {
            Binding binding = bind();
            try (binding) {
                task.run();
            }
        };
    }

    /** The link between a thread and a request. */
    interface Binding extends AutoCloseable {
        /** Restores the thread's previous request. */
        @Override
        void close();
    }
}
