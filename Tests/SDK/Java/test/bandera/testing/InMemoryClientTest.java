package bandera.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bandera.ErrorCode;
import bandera.EvaluationContext;
import bandera.Event;
import bandera.Flag;
import bandera.Reason;
import bandera.State;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InMemoryClientTest {
    private static final EvaluationContext ANA = EvaluationContext.builder("ana").plan("PREMIUM").build();
    private static final EvaluationContext LUIS = EvaluationContext.of("luis");

    private final InMemoryClient flags = new InMemoryClient();

    @Test
    void theLatestConditionWinsAndOthersKeepTheirValue() {
        Flag<Long> seats = Flag.ofLong("seats", 5);
        flags.setFor(seats, with("plan", "PREMIUM"), 10L).setFor("seats", ANA, 20);
        assertEquals(20, flags.value(seats, ANA));
        assertEquals(10, flags.value(seats, with("plan", "PREMIUM")));
        assertEquals(5, flags.value(seats, LUIS));
        assertEquals("", flags.setFor("theme", ANA, "dark").stringValue("theme", LUIS, "default"));
    }

    @Test
    void conditionsHaveListsAndMaps() {
        flags.setFor("beta", with("device", Map.of("os/major", List.of(17, 18))), true);
        assertTrue(flags.isEnabled("beta", with("device", Map.of("os/major", 18))));
        assertFalse(flags.isEnabled("beta", with("device", Map.of("os/major", 16))));
    }

    @Test
    void mistakesThrow() {
        for (Object wanted : List.of(List.of(), Map.of(), new Object(), Double.NaN)) {
            assertThrows(IllegalArgumentException.class, () -> flags.setFor("beta", with("a", wanted), true));
        }
        assertThrows(IllegalArgumentException.class, () -> flags.set("beta", List.of(new Object())));
        assertThrows(IllegalArgumentException.class, () -> flags.set("beta", null));
        assertThrows(IllegalArgumentException.class, () -> flags.define("{"));
    }

    @Test
    void definitionsAddToTheFlagsAndFollowTheTime() {
        flags.set("beta", true).define("""
            {"flags": [{"key": "sale", "enabled": true, "status": "active", "rollout_percentage": 100,
                "start_date": "2040-01-01T00:00:00Z"}]}""");
        flags.setFor("sale", LUIS, true);
        assertFalse(flags.setTime(Instant.parse("2039-12-31T00:00:00Z")).isEnabled("sale", ANA));
        assertTrue(flags.setTime(Instant.parse("2040-01-02T00:00:00Z")).isEnabled("sale", ANA));
        assertTrue(flags.isEnabled("beta", ANA));
    }

    @Test
    void statesAndRemovalsShowInTheDetails() {
        assertEquals(State.LIVE, flags.waitUntilReady());
        flags.setState(State.NOT_READY).set("beta", true).setFor("beta", LUIS, false);
        assertEquals(ErrorCode.PROVIDER_NOT_READY, flags.booleanDetails("beta", ANA, false).errorCode());
        assertEquals(Reason.STALE, flags.setState(State.STALE).booleanDetails("beta", ANA, false).reason());
        assertTrue(flags.isEnabled("beta", ANA));
        assertEquals(ErrorCode.FLAG_NOT_FOUND, flags.remove("beta").booleanDetails("beta", ANA, false).errorCode());
    }

    @Test
    void callsAreRecorded() {
        flags.set("beta", true).isEnabled("beta", ANA);
        flags.track(Event.of("order_value", 2), LUIS);
        flags.flush();
        assertEquals(List.of(true), flags.getEvaluations().stream().map(it -> it.details().value()).toList());
        assertEquals(List.of(new InMemoryClient.TrackedEvent(LUIS, Event.of("order_value", 2))), flags.getEvents());
        flags.clearRecords();
        assertTrue(flags.getEvaluations().isEmpty() && flags.getEvents().isEmpty());
    }

    private static EvaluationContext with(String attribute, Object value) {
        return EvaluationContext.builder().set(attribute, value).build();
    }
}
