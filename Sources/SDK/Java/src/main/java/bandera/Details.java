package bandera;

import java.util.Map;

/**
 * The result of an evaluation.
 *
 * @param key the flag's key
 * @param value the flag's value, or the caller's default after an error
 * @param variant the name of the variation, or null after an error
 * @param reason the cause of this value
 * @param errorCode null unless the reason is {@link Reason#ERROR}
 * @param errorMessage the explanation of the error code, or null
 * @param revision the cluster's revision that the evaluation includes
 * @param metadata the flag's name, owner, tags, temporary_until and revision, if it has them
 */
public record Details<T>(String key, T value, String variant, Reason reason, ErrorCode errorCode, String errorMessage,
        long revision, Map<String, Object> metadata) {}
