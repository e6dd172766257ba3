package bandera.openfeature;

import dev.openfeature.sdk.ImmutableMetadata;
import dev.openfeature.sdk.MutableStructure;
import dev.openfeature.sdk.Structure;
import dev.openfeature.sdk.Value;
import java.math.BigInteger;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Translates between OpenFeature's values and the client's. */
final class Values {
    private static final int DEPTH_MAX = 64;

    private Values() {
    }

    /** Replaces {@link Structure#asObjectMap}, which throws for a {@code Long} and follows cycles. */
    static Map<String, Object> mapOf(Structure structure) {
        return structure == null ? Map.of() : mapOf(structure, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    static Value valueOf(Object json) {
        if (json instanceof Map<?, ?> map) {
            Map<String, Value> members = new HashMap<>();
            map.forEach((name, member) -> members.put(name.toString(), valueOf(member)));
            return new Value(new MutableStructure(members));
        }
        if (json instanceof List<?> list) {
            return new Value(list.stream().map(Values::valueOf).toList());
        }
        // The application's own call of asObjectMap accepts an Integer.
        if (json instanceof Long number && number == number.intValue()) {
            return new Value(Integer.valueOf(number.intValue()));
        }
        return Value.objectToValue(json instanceof BigInteger huge ? huge.doubleValue() : json);
    }

    static ImmutableMetadata metadataOf(Map<String, Object> metadata) {
        var builder = ImmutableMetadata.builder();
        metadata.forEach((name, value) -> {
            if (value instanceof Long number) {
                builder.addLong(name, number);
            } else {
                builder.addString(name, value.toString());
            }
        });
        return builder.build();
    }

    private static Map<String, Object> mapOf(Structure structure, Set<Object> parents) {
        Map<String, Object> members = new HashMap<>();
        structure.asUnmodifiableMap().forEach((name, value) -> members.put(name, objectOf(value, parents)));
        return members;
    }

    private static Object objectOf(Value value, Set<Object> parents) {
        if (value == null || parents.size() == DEPTH_MAX || !parents.add(value.asObject())) {
            return null;
        }
        Object object = value.asObject();
        if (value.isStructure()) {
            object = mapOf(value.asStructure(), parents);
        } else if (value.isList()) {
            object = value.asList().stream().map(element -> objectOf(element, parents)).toList();
        }
        parents.remove(value.asObject());
        return object;
    }
}
