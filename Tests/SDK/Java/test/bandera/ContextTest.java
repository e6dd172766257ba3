package bandera;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import bandera.internal.json.Natives;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ContextTest {
    private record Address(String city, int[] floors) {}

    private static Object form(Object value) {
        return EvaluationContext.builder().set("x", value).build().getAttributes().get("x");
    }

    @Test
    void nativeValuesHaveTheirJsonForms() {
        assertEquals("2026-01-01T06:00:00.000Z", form(OffsetDateTime.parse("2026-01-01T00:00:00.0009-06:00")));
        assertEquals("1970-01-01T00:00:00.120Z", form(new Date(120)));
        assertEquals(List.of(0.1, 3L, 1.5, "LIVE"), form(List.of(0.1f, 3, new BigDecimal("1.50"), State.LIVE)));
        assertEquals(List.of("a"), form(Optional.of(Set.of('a'))));
        assertEquals(Map.of("city", "Lima", "floors", List.of(2L)), form(new Address("Lima", new int[] {2})));
        assertEquals(1234567890123456789L, form(new BigDecimal("1234567890123456789.00")));
        assertEquals(1234567890123456780L, form(new BigDecimal("1234567890123456780").stripTrailingZeros()));
        assertEquals(Double.POSITIVE_INFINITY, form(new BigDecimal("1e999999999")));
        assertEquals(40L, form(OptionalInt.of(40)));
        assertSame(Natives.UNREADABLE, form(new Object()));
    }

    @Test
    void fieldsBecomeText() {
        Map<String, ?> members = Map.of("targetingKey", Long.MIN_VALUE, "company", 2e23, "plan", List.of(), "role", 1);
        assertEquals(EvaluationContext.builder("-9223372036854775808").company("2e+23").role("1").build(),
                EvaluationContext.fromMap(members));
    }

    @Test
    void aContextIsACopy() {
        List<String> tags = new ArrayList<>(List.of("a"));
        EvaluationContext.Builder builder = EvaluationContext.builder().set("tags", tags);
        EvaluationContext context = builder.build();
        tags.clear();
        builder.set("tags", null);
        assertEquals(Map.of("tags", List.of("a")), context.toMap());
    }

    @Test
    void nullDoesNotHideADefault() {
        EvaluationContext defaults = EvaluationContext.builder("x").plan("FREE").set("a", 1).set("b", 1).build();
        EvaluationContext own = EvaluationContext.builder("ana").plan(null).set("a", null).set("b", 2).build();
        assertEquals(Map.of("targetingKey", "ana", "plan", "FREE", "a", 1L, "b", 2L),
                own.withDefaults(defaults).toMap());
    }

    @Test
    void aCycleHidesOnlyItself() {
        Map<String, Object> cycle = new HashMap<>(Map.of("name", "ana"));
        cycle.put("self", cycle);
        assertEquals(Map.of("name", "ana", "self", Natives.UNREADABLE), form(cycle));
    }

    @Test
    void deepAndExplodingValuesAreBounded() {
        Object value = "leaf";
        for (int i = 0; i < 100_000; i++) {
            value = List.of(value, value);
        }
        assertSame(Natives.UNREADABLE, form(value));
    }
}
