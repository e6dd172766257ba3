package bandera;

import bandera.internal.base.Text;
import java.time.Duration;
import java.util.Map;

/**
 * An action or an experience of a user.
 *
 * @param name a built-in event, or a metric such as {@code order_value}
 * @param flag the key of the event's flag, or empty. Built-in events need one.
 * @param variant the variation that the user had. If empty, it is the one that the request read, or the current one.
 * @param value a number of magnitude up to 1e12, which is rounded to thousandths
 * @param metadata details for an environment that keeps events, of up to 4 KiB and 8 levels
 */
public record Event(String name, String flag, String variant, double value, Map<String, ?> metadata) {
    /** Replaces null by empty values. */
    public Event {
        name = Text.or(name, "");
        flag = Text.or(flag, "");
        variant = Text.or(variant, "");
        metadata = metadata == null ? Map.of() : metadata;
    }

    /** Returns an event for all experiments and guardrails with a metric of this name. */
    public static Event of(String name, double value) {
        return new Event(name, "", "", value, null);
    }

    /** Returns an event with the value 0. */
    public static Event of(String name) {
        return of(name, 0);
    }

    /** Returns the event of a feature that was shown. */
    public static Event view(String flag) {
        return of("view").withFlag(flag);
    }

    /** Returns the event of a feature that was used. */
    public static Event click(String flag) {
        return of("click").withFlag(flag);
    }

    /** Returns the event of a feature that failed. */
    public static Event error(String flag) {
        return of("error").withFlag(flag);
    }

    /** Returns the event of a feature that led to a conversion. */
    public static Event conversion(String flag) {
        return of("conversion").withFlag(flag);
    }

    /** Returns the event of a feature that took some time. */
    public static Event latency(String flag, Duration duration) {
        return of("latency", duration.getSeconds() * 1e3 + duration.getNano() / 1e6).withFlag(flag);
    }

    /** Returns the event of a score from 0 to 5. */
    public static Event feedback(String flag, double score) {
        return of("feedback", score).withFlag(flag);
    }

    /** Returns a copy that counts only for one flag. */
    public Event withFlag(String key) {
        return new Event(name, key, variant, value, metadata);
    }

    /** Returns a copy with the variation that the user had. */
    public Event withVariant(String variation) {
        return new Event(name, flag, variation, value, metadata);
    }

    /** Returns a copy with metadata, which the client encodes when it tracks the event. */
    public Event withMetadata(Map<String, ?> details) {
        return new Event(name, flag, variant, value, details);
    }
}
