package bandera.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import bandera.ErrorCode;
import bandera.State;
import bandera.internal.base.Moment;
import bandera.internal.base.Text;
import bandera.internal.base.TextFiles;
import bandera.internal.base.Time;
import bandera.internal.evaluation.Definition;
import bandera.internal.evaluation.Ruleset;
import bandera.internal.evaluation.Update;
import bandera.internal.json.Document;
import bandera.internal.json.Json;
import bandera.internal.state.Store;
import bandera.internal.stream.Message;
import bandera.internal.transport.Settings;
import bandera.internal.transport.Urls;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A last-known-good file in the format of the specification. Several processes can share it. */
public final class CacheFile {
    private static final int BYTES_MAX = 512 << 20;
    private static final int HEADER_BYTES_MAX = 1_024;
    private static final long SAVE_DELAY = 1_000;
    private static final String DAMAGED = "it is damaged, and will be replaced";
    private static final String MARK = "{\"bandera_last_known_good\":";
    // This also matches a file that is damaged further on.
    private static final Pattern HEADER =
            Pattern.compile(Pattern.quote(MARK) + "(?:(\\d+),(?:\"environment\":\"([^\"]*)\")?)?");

    private final Settings settings;
    private final Path path;
    private final Store store;
    private volatile Stamp saved = new Stamp(0, Set.of());
    private String savedId = "";

    /** Creates the file of a store, without reading it. */
    public CacheFile(Settings settings, Store store) {
        this.settings = settings;
        this.store = store;
        path = settings.cacheFile();
    }

    /** Gives the store the file's flags, and returns the discovered nodes that can get the token. */
    public synchronized List<String> load() {
        try {
            if (Files.notExists(path)) {
                return List.of();
            }
            checkOwner();
            Document d = decode(TextFiles.start(path, BYTES_MAX));
            List<String> nodes = trustedNodes(d);
            savedId = Message.isId(d.text("event_id")) ? d.text("event_id") : "";
            store.publish(new Update().putAll(d), d.integer("revision"), savedId, State.CACHED, Moment.now());
            saved = stamp(nodes);
            return nodes;
        } catch (IOException | IllegalArgumentException e) {
            report("use", e);
        } catch (OutOfMemoryError e) {
            report("use", new IOException("it does not fit into the heap"));
        }
        return List.of();
    }

    /** Saves a second after each change of the flags or the known URLs. */
    public void keepSaving(Supplier<List<String>> urls) throws InterruptedException {
        Stamp attempted = saved;
        while (!store.isClosed()) {
            Stamp last = attempted;
            store.await(() -> !stamp(urls.get()).equals(last), Time.NEVER);
            Thread.sleep(SAVE_DELAY);
            attempted = stamp(urls.get());
            save(urls.get());
        }
    }

    /** Replaces the file atomically, unless it is current or foreign. */
    public synchronized void save(List<String> urls) {
        Ruleset ruleset;
        String id;
        Stamp stamp;
        synchronized (store) {
            ruleset = store.view().ruleset();
            id = store.eventId();
            stamp = stamp(urls);
        }
        if (ruleset == null || stamp.equals(saved) && id.equals(savedId)) {
            return;
        }
        try {
            boolean exists = Files.exists(path);
            if (exists) {
                checkOwner();
            }
            replace(exists ? path.toRealPath() : path.toAbsolutePath(), encode(ruleset, id, stamp.nodes));
            saved = stamp;
            savedId = id;
            store.notifier().resolve(ErrorCode.CACHE);
        } catch (IOException | IllegalArgumentException e) {
            report("write", e);
        }
    }

    private Stamp stamp(List<String> urls) {
        Set<String> nodes = new TreeSet<>(urls);
        nodes.removeAll(settings.urls());
        return new Stamp(store.edition(), nodes);
    }

    private List<String> trustedNodes(Document d) throws IOException {
        boolean isPrivate = !path.getFileSystem().supportedFileAttributeViews().contains("posix")
                || PosixFilePermissions.toString(Files.getPosixFilePermissions(path)).endsWith("------");
        boolean sameUrls = Set.copyOf(Urls.parseAll(d.texts("urls"))).equals(Set.copyOf(settings.urls()));
        if (!settings.discover() || !isPrivate || !sameUrls) {
            return List.of();
        }
        boolean needsTls = settings.urls().stream().anyMatch(Urls::isSecure);
        return Urls.parseAll(d.texts("nodes")).stream().filter(url -> !needsTls || Urls.isSecure(url)).toList();
    }

    /** Accepts only this environment's file, or its remains after a crash. */
    private void checkOwner() throws IOException {
        String start = new String(TextFiles.start(path, HEADER_BYTES_MAX), UTF_8);
        if (!MARK.startsWith(start.replaceFirst("\\x00+\\z", ""))) {
            Matcher header = HEADER.matcher(start);
            Text.require(header.lookingAt(), "another program wrote it, so it is left alone");
            Text.require("1".equals(Text.or(header.group(1), "1")), "it has a later format, and is left alone");
            Text.require(header.group(2) == null || header.group(2).equals(settings.environment()),
                    "it belongs to the environment " + header.group(2) + ", and is left alone");
        }
    }

    private Document decode(byte[] data) {
        int end = Math.max(0, data.length - lastLine(new byte[0]).length);
        Text.require(Arrays.equals(Arrays.copyOfRange(data, end, data.length), lastLine(Arrays.copyOf(data, end))),
                DAMAGED);
        String text = Text.decode(data, UTF_8);
        Text.require(text.startsWith(header()), DAMAGED);
        return Document.parse(text);
    }

    private String header() {
        return MARK + "1,\"environment\":" + Json.write(settings.environment());
    }

    private byte[] encode(Ruleset ruleset, String id, Set<String> nodes) {
        return (header() + ",\n\"urls\":" + Json.write(settings.urls()) + ",\"nodes\":" + Json.write(nodes)
                + ",\n\"revision\":" + ruleset.revision() + ",\"event_id\":" + Json.write(id)
                + ",\n\"flags\":" + sources(ruleset.flags()) + ",\"segments\":" + sources(ruleset.segments()) + ",\n")
                .getBytes(UTF_8);
    }

    private static String sources(Map<String, ? extends Definition> definitions) {
        return Json.write(definitions.values().stream().map(d -> new Json.Raw(d.source())).toList());
    }

    private static byte[] lastLine(byte[] body) {
        return ("\"sha256\":\"" + HexFormat.of().formatHex(Text.digest("SHA-256", body)) + "\"}\n").getBytes(UTF_8);
    }

    private static void replace(Path target, byte[] body) throws IOException {
        // A temporary file has the mode 0600. Unlike a channel, its stream survives an interrupt.
        Path draft = Files.createTempFile(target.getParent(), "." + target.getFileName(), null);
        try {
            try (FileOutputStream out = new FileOutputStream(draft.toFile())) {
                out.write(body);
                out.write(lastLine(body));
                out.getFD().sync();
            }
            Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private void report(String verb, Exception cause) {
        store.notifier().report(ErrorCode.CACHE,
                "cannot " + verb + " the last-known-good file " + path + ": " + TextFiles.describe(cause));
    }

    private record Stamp(long edition, Set<String> nodes) {}
}
