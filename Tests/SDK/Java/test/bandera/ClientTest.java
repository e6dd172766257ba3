package bandera;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import bandera.internal.Engine;
import bandera.internal.base.Text;
import bandera.internal.files.FlagFile;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ClientTest {
    private final Engine engine = Engine.offline(null);
    private final BanderaClient client = new BanderaClient(engine);

    private static ClientBuilder valid() {
        return BanderaClient.builder().urls("HTTP://127.0.0.1:0").environment("a/b").token("t");
    }

    private void load(String text) {
        engine.store().simulate(FlagFile.parse(text.replace('\'', '"'), ""), State.LIVE);
    }

    private static BanderaClient cached(Path folder, String header) throws IOException {
        String body = "{'bandera_last_known_good':%s,'revision':1,\n".formatted(header).replace('\'', '"');
        String digest = HexFormat.of().formatHex(Text.digest("SHA-256", body.getBytes(UTF_8)));
        Path file = Files.writeString(folder.resolve("cache"), body + "\"sha256\":\"" + digest + "\"}\n");
        return valid().cacheFile(file).build();
    }

    @Test
    void gettersCheckTheType() {
        load("{'values':{'whole':2.0,'half':0.5,'list':[1]}}");
        assertEquals(2, client.longValue("whole", 7));
        assertEquals(7, client.longValue("half", 7));
        assertEquals(0.5, client.value(Flag.ofDouble("half", 7)));
        assertEquals(ErrorCode.TYPE_MISMATCH, client.details(Flag.ofJson("half", "{}")).errorCode());
        assertFalse(client.isEnabled(null, null));
        assertThrows(UnsupportedOperationException.class, ((List<?>) client.objectValue("list", null))::clear);
    }

    @Test
    void aContextIsNeverTakenForTheDefault() {
        assertEquals(null, client.objectValue("missing", EvaluationContext.of("ana")));
    }

    @Test
    void aLocaleIsItsLanguageTag() {
        EvaluationContext context = EvaluationContext.builder().set("a", Locale.CANADA_FRENCH).build();
        assertEquals("fr-CA", context.getAttributes().get("a"));
    }

    @Test
    void neitherAFailingLoggerNorAMissingEventThrows() {
        Class<?>[] types = {System.Logger.class};
        Object logger = Proxy.newProxyInstance(null, types, (proxy, method, arguments) -> {
            throw new IllegalStateException("the disk is full");
        });
        try (BanderaClient flags = valid().logger((System.Logger) logger).build()) {
            flags.track(null);
            assertEquals(1, flags.getStatus().dropped());
            assertEquals(ErrorCode.UNAVAILABLE, assertThrows(BanderaException.class, flags::flush).getCode());
        }
    }

    @Test
    void allValuesAreSafeForAPage() {
        load("{'values':{'a':'</script>'},'flags':[{'key':'c'},{'key':'b','status':'active','client_side':false}]}");
        assertEquals("{'flags':[{'key':'a','value':'\\u003c/script\\u003e','reason':'STATIC','variant':'value'}]}",
                client.allValues().toJson().replace('"', '\''));
    }

    @Test
    void aListenerSurvivesItsFailureAndGetsDependentFlags() throws InterruptedException {
        String file = "{'values':{'a':%d,'c':1},'flags':[{'key':'b','prerequisites':[{'flag':'a'},{'flag':'b'}]}]}";
        BlockingQueue<List<String>> changes = new LinkedBlockingQueue<>();
        load(file.formatted(1));
        client.subscribe(notification -> {
            Text.require(notification.kind() == Notification.Kind.CHANGED, "this listener fails on purpose");
            changes.add(notification.flags());
        });
        load(file.formatted(2));
        assertEquals(List.of("a", "b"), changes.take());
    }

    @Test
    void aSlowListenerLearnsThatItMissedChanges() throws InterruptedException {
        CompletableFuture<Void> released = new CompletableFuture<>();
        BlockingQueue<List<String>> changes = new LinkedBlockingQueue<>();
        client.subscribe(notification -> {
            released.join();
            if (notification.kind() == Notification.Kind.CHANGED) {
                changes.add(notification.flags());
            }
        });
        for (int i = 0; i < 1_100; i++) {
            load("{'values':{'a':" + i + "}}");
        }
        released.complete(null);
        assertEquals(List.of(), changes.take());
    }

    @Test
    void invalidSettingsRevealNoSecret() {
        for (ClientBuilder builder : List.of(valid().token("a secret"), valid().tokenFile(Path.of("secret")),
                valid().urls("http://ana:secret@127.0.0.1"), valid().environment(""),
                valid().urls((String) null), valid().tokenFile(null))) {
            BanderaException failure = assertThrows(BanderaException.class, builder::build);
            assertEquals(ErrorCode.INVALID_CONFIGURATION, failure.getCode());
            assertFalse(failure.getMessage().contains("secret"));
        }
    }

    @Test
    void readyTellsThatTheFlagsAreCached(@TempDir Path folder) throws IOException {
        CompletableFuture<Notification> first = new CompletableFuture<>();
        try (BanderaClient flags = cached(folder, "1,'environment':'a/b'")) {
            flags.subscribe(first::complete);
            assertEquals(new Notification(Notification.Kind.READY, State.CACHED, 1, List.of(), null), first.join());
        }
    }

    @Test
    void aChecksumDoesNotMakeUpForTheHeaderOfACache(@TempDir Path folder) throws IOException {
        for (String header : List.of("1, 'environment':'x/y'", " 2,'environment':'a/b'", "1")) {
            try (BanderaClient flags = cached(folder, header)) {
                assertEquals(State.NOT_READY, flags.getStatus().state(), header);
            }
        }
    }
}
