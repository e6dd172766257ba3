package conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import bandera.BanderaClient;
import bandera.BanderaException;
import bandera.ClientBuilder;
import bandera.ContextSigner;
import bandera.Details;
import bandera.EvaluationContext;
import bandera.Event;
import bandera.Status;
import bandera.internal.ProviderCore;
import bandera.internal.evaluation.Evaluation;
import bandera.internal.evaluation.Ruleset;
import bandera.internal.evaluation.Update;
import bandera.internal.json.Document;
import bandera.internal.json.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Lets the shared tests use the Java SDK. Tests/SDK/Conformance/README.md has its commands. */
public final class Driver {
    private static final int WARM_UP_EVALUATIONS = 3_000_000;

    private final Set<String> warmFlags = new HashSet<>();
    private Ruleset ruleset;
    private BanderaClient client;
    private BlockingQueue<Object> events = new LinkedBlockingQueue<>();
    private ProviderCore provider;
    private Duration providerTimeout;
    private volatile Object providerStatus = "NOT_READY";

    private Driver() {}

    public static void main(String[] arguments) throws IOException {
        Driver driver = new Driver();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            Object answer;
            try {
                answer = driver.answer(Document.parse(line));
            } catch (RuntimeException e) {
                answer = Map.of("failure", e.toString());
            }
            System.out.write((Json.write(answer) + "\n").getBytes(UTF_8));
            System.out.flush();
        }
        driver.close();
    }

    private Object answer(Document c) {
        return switch (c.text("do")) {
            case "check" -> Map.of("results", c.map("cases", this::check));
            case "ready" -> Map.of("state", lowercase(client.waitUntilReady(millis(c, "timeout_ms"))));
            case "details" -> result(details(c.text("flag"), context(c), c.get("default")));
            case "status" -> status(client.getStatus());
            case "events" -> Map.of("events", takeEvents());
            case "time" -> Map.of("nanoseconds", measure(c));
            case "sign" -> Map.of("signature", sign(c));
            case "provider_status" -> Map.of("status", providerStatus);
            case "provider_details" -> result(provider.evaluate(
                    BanderaClient::stringDetails, c.text("flag"), c.object("context").members(), c.text("default")));
            default -> perform(c);
        };
    }

    private Object perform(Document c) {
        switch (c.text("do")) {
            case "load" -> ruleset = Ruleset.EMPTY.with(new Update().putAll(c), 1);
            case "start" -> start(c);
            case "revision" -> client.waitForRevision(c.integer("revision"), millis(c, "timeout_ms"));
            case "track" -> client.track(Event.of(c.text("event"), c.number("value")).withFlag(c.text("flag"))
                    .withMetadata(c.object("metadata").members()), context(c));
            case "flush" -> client.flush(Duration.ofMinutes(1));
            case "provider" -> createProvider(c);
            case "provider_initialize" -> initializeProvider();
            case "provider_shutdown" -> shutDownProvider();
            case "provider_track" -> provider.track(
                    c.text("event"), c.object("context").members(), c.number("value"), c.object("fields").members());
            case "close" -> close();
            default -> throw new IllegalArgumentException("unknown command");
        }
        return Map.of();
    }

    private Object check(Document c) {
        Evaluation evaluation = new Evaluation(ruleset, context(c), () -> c.integer("time")).run(c.text("flag"));
        if (evaluation.failure() != null) {
            return Map.of("reason", evaluation.reason(), "error", evaluation.failure().code());
        }
        Map<String, Object> result = Json.object("variant", evaluation.variant(), "reason", evaluation.reason());
        result.put("value", evaluation.variation().value());
        Evaluation.Exposure exposure = evaluation.exposure();
        if (exposure != null) {
            result.put("exposure", exposure.isBypass()
                    ? Map.of("unit", exposure.unit(), "bypass", evaluation.variant())
                    : Map.of("unit", exposure.unit(), "arm", exposure.arm()));
        }
        return result;
    }

    private void start(Document c) {
        close();
        BlockingQueue<Object> own = new LinkedBlockingQueue<>();
        events = own;
        client = builder(c).build();
        client.subscribe(n -> {
            long time = Duration.between(Instant.EPOCH, Instant.now()).toNanos();
            Map<String, Object> event = Json.object(
                    "kind", lowercase(n.kind()), "flags", n.flags(), "revision", n.revision(), "time_ns", time);
            if (n.error() != null) {
                event.putAll(Map.of("code", n.error().getCode(), "message", n.error().getMessage()));
            }
            own.add(event);
        });
    }

    private static ClientBuilder builder(Document c) {
        ClientBuilder builder = BanderaClient.builder().fromEnvironment().urls(c.texts("urls"))
                .environment(c.text("environment")).region(c.text("region")).application(c.text("application"))
                .token(c.text("token")).discover(!c.has("discover") || c.is("discover"))
                .cacheFile(path(c, "cache")).flagFile(path(c, "flag_file"));
        Optional.ofNullable(path(c, "token_file")).ifPresent(builder::tokenFile);
        Optional.ofNullable(path(c, "ca")).ifPresent(builder::caFile);
        Optional.ofNullable(millis(c, "stale_after_ms")).ifPresent(builder::staleAfter);
        Optional.ofNullable(millis(c, "home_stable_ms")).ifPresent(builder::homeStableFor);
        return builder;
    }

    private List<Object> takeEvents() {
        List<Object> taken = new ArrayList<>();
        events.drainTo(taken);
        return taken;
    }

    private Details<?> details(String key, EvaluationContext context, Object fallback) {
        if (fallback instanceof Boolean value) {
            return client.booleanDetails(key, context, value);
        } else if (fallback instanceof String value) {
            return client.stringDetails(key, context, value);
        } else if (fallback instanceof Number value) {
            return client.doubleDetails(key, context, value.doubleValue());
        }
        return fallback == null ? client.details(key, context, null) : client.objectDetails(key, context, fallback);
    }

    /** Returns the CPU time of the whole process per evaluation, after the JVM has optimized the code. */
    private double measure(Document c) {
        List<EvaluationContext> users = c.map("contexts", user -> EvaluationContext.fromMap(user.members()));
        if (c.number("seconds") > 0 && warmFlags.add(c.text("flag"))) {
            for (int count = 0; count < WARM_UP_EVALUATIONS; count += users.size()) {
                evaluateAll(c.text("flag"), users);
            }
        }
        long end = System.nanoTime() + (long) (c.number("seconds") * 1e9);
        long before = cpuTime();
        long count = 0;
        do {
            evaluateAll(c.text("flag"), users);
            count += users.size();
        } while (System.nanoTime() < end);
        return (double) (cpuTime() - before) / count;
    }

    private void evaluateAll(String key, List<EvaluationContext> users) {
        for (EvaluationContext user : users) {
            client.isEnabled(key, user);
        }
    }

    private static long cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    private static String sign(Document c) {
        ContextSigner signer = ContextSigner.fromFile(path(c, "key_file"));
        return c.has("unsigned")
                ? signer.signAttributes(c.text("environment"), context(c), c.texts("unsigned").toArray(new String[0]))
                : signer.sign(c.text("environment"), context(c));
    }

    private void createProvider(Document c) {
        ProviderCore.Emitter emitter = (kind, flags) -> {
            if (kind != ProviderCore.Kind.CHANGED) {
                providerStatus = kind;
            }
        };
        providerTimeout = millis(c, "timeout_ms");
        provider = c.has("settings")
                ? ProviderCore.owning(builder(c.object("settings")), emitter) : ProviderCore.borrowing(client, emitter);
    }

    private void initializeProvider() {
        try {
            // Set first, so that a busy machine cannot make it overwrite an event.
            providerStatus = ProviderCore.Kind.READY;
            provider.initialize(providerTimeout);
        } catch (BanderaException e) {
            providerStatus = ProviderCore.statusAfter(e);
            throw e;
        }
    }

    private void shutDownProvider() {
        if (provider != null) {
            provider.shutdown();
        }
        providerStatus = "NOT_READY";
    }

    private void close() {
        shutDownProvider();
        if (client != null) {
            client.close();
        }
    }

    private static Object status(Status s) {
        return Json.object(
                "state", lowercase(s.state()), "revision", s.revision(), "url", s.url(), "dropped", s.dropped());
    }

    private static Object result(Details<?> d) {
        Map<String, Object> result = Json.object("variant", d.variant(), "reason", d.reason(), "error", d.errorCode());
        result.put("value", d.value());
        return result;
    }

    private static EvaluationContext context(Document c) {
        return EvaluationContext.fromMap(c.object("context").members());
    }

    private static Duration millis(Document c, String name) {
        return c.has(name) ? Duration.ofMillis(c.integer(name)) : null;
    }

    private static Path path(Document c, String name) {
        return c.has(name) ? Path.of(c.text(name)) : null;
    }

    private static String lowercase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
