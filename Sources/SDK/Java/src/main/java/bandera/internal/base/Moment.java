package bandera.internal.base;

/** A time on both clocks: the monotonic one stops in a suspended machine, and the wall clock can be set back. */
public record Moment(long monotonic, long wall) {
    /** Returns the current moment. */
    public static Moment now() {
        return new Moment(Time.now(), System.currentTimeMillis());
    }

    /** Returns the milliseconds since this moment. */
    public long age() {
        return Math.max(Time.now() - monotonic, System.currentTimeMillis() - wall);
    }
}
