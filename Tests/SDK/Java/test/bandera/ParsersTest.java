package bandera;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bandera.internal.evaluation.Evaluation;
import bandera.internal.evaluation.Ruleset;
import bandera.internal.evaluation.Update;
import bandera.internal.files.FlagFile;
import bandera.internal.json.Document;
import bandera.internal.json.Json;
import bandera.internal.stream.Commit;
import bandera.internal.stream.EventParser;
import bandera.internal.stream.Message;
import bandera.internal.stream.Receiver;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ParsersTest {
    private static final String FLAG = """
            {"key":"a","enabled":true,"status":"active","rollout_percentage":12.5,"end_date":"2999-01-31T00:00:00Z",
            "name":"ñ\\n\\ud83d\\ude00","hashing":{"algorithm":"sha1","positions":10},"phase":{"id":1},"rules":[
            {"clauses":[{"operator":"matches","values":["x"],"programs":[{"classes":[[48,57]],
            "code":[["split",1,2],["class",0],["split",0,3],["assert","line_end"],["class",0],["match"]]}]}]},
            {"clauses":[{"operator":"cidr","values":["::ffff:10.0.0.0/104","1:2::/64"]}]},
            {"clauses":[{"operator":"semver_less","lenient":true,"values":["v1.2-rc.1+b",1e-7,null]}]},
            {"clauses":[{"operator":"before","values":["2024-02-29"]}]}]}""".replace("\n", "");
    private static final String STREAM =
            ": hi\r\nid: 2\r\nevent: change\ndata: {\"revision\":2,\ndata:\"flag\":" + FLAG + "}\n\n";

    private final Random random = new Random(1);

    private String mutate(String text) {
        StringBuilder result = new StringBuilder(text);
        int start = random.nextInt(text.length());
        int from = random.nextInt(text.length() - 2);
        return result.replace(start, start + random.nextInt(3), text.substring(from, from + random.nextInt(3)))
                .toString();
    }

    private List<Message> parseInPieces(String text) {
        EventParser parser = new EventParser(4_096);
        ByteArrayInputStream in = new ByteArrayInputStream(text.getBytes(UTF_8));
        List<Message> messages = new ArrayList<>();
        byte[] piece = new byte[64];
        while (in.available() > 0) {
            messages.addAll(parser.feed(piece, in.read(piece, 0, random.nextInt(piece.length))));
        }
        return messages;
    }

    @Test
    void aDamagedStreamIsRejectedOrCanBeEvaluated() {
        int accepted = 0;
        for (int i = 0; i < 4_000; i++) {
            String text = mutate(STREAM);
            List<Message> messages = parseInPieces(text);
            assertEquals(messages, parseInPieces(text));
            Commit commit;
            try {
                commit = messages.isEmpty() ? null : new Receiver("a/b", Ruleset.EMPTY, 0).receive(messages.get(0));
            } catch (IllegalArgumentException e) {
                continue;
            }
            if (commit != null) {
                accepted++;
                Object json = Json.parse(messages.get(0).data());
                assertEquals(json, Json.parse(Json.write(json)));
                Ruleset ruleset = Ruleset.EMPTY.with(commit.update(), 2);
                for (String user : List.of("::ffff:11.2.3.4", "2.0.0-a.1+b", "2025-01-31T23:59:60.1234+01:00")) {
                    new Evaluation(ruleset, EvaluationContext.of(mutate(user)), () -> 0).run("a").exposure();
                }
            }
        }
        assertTrue(accepted > 500);
    }

    @Test
    void invalidJsonIsRejected() {
        for (String text : List.of("", "01", "1.", "-", "[1,]", "{\"a\"}", "\"\\u12", "\"\\", "\"\n\"", "1 1", "NaN")) {
            assertThrows(IllegalArgumentException.class, () -> Json.parse(text), text);
        }
    }

    @Test
    void manyShortLinesCountTowardTheLimit() {
        assertThrows(IllegalArgumentException.class, () -> parseInPieces("data\n".repeat(2_000)));
    }

    @Test
    void slipsInAFlagFileAreRejected() {
        for (String text : List.of("{'a':1}", "{'values':{'a':null}}", "{'flags':[{'key':'a','status':'on'}]}",
                "{'flags':[{'key':'a'},{'key':'a'}]}", "{'flags':[{'key':'a','environment':'x/y'}]}")) {
            assertThrows(IllegalArgumentException.class, () -> FlagFile.parse(text.replace('\'', '"'), "a/b"), text);
        }
    }

    @Test
    void deepJsonIsRejected() {
        assertThrows(IllegalArgumentException.class, () -> Json.parse("[{\"a\":".repeat(100_000)));
    }

    @Test
    void anIntegerDoesNotOverflow() {
        assertEquals(Long.MAX_VALUE, Document.parse("{\"a\":9223372036854775807}").integer("a"));
        assertEquals(-1, Document.parse("{\"a\":18446744073709551615}").integer("a"));
        assertEquals(1_000, Document.parse("{\"a\":1e3}").integer("a"));
        for (String number : List.of("18446744073709551617", "-1e30", "1e999", "9".repeat(100_000))) {
            assertThrows(IllegalArgumentException.class, () -> Document.parse("{\"a\":" + number + "}").integer("a"));
        }
    }

    @Test
    void anUpdateStopsCompilingAtItsLimit() {
        Update update = new Update();
        for (int i = 1; i < Update.DEFINITIONS_MAX; i++) {
            update.removeFlag(Integer.toString(i));
        }
        update.putFlag(Map.of("key", "last"));
        assertThrows(IllegalArgumentException.class, () -> update.putSegment(Map.of("key", "surplus")));
    }

    @Test
    void theLocaleChangesNothing() {
        Locale before = Locale.getDefault();
        // Turkish has another capital I, and this variant also has other digits.
        Locale.setDefault(Locale.forLanguageTag("tr-u-nu-arab"));
        try {
            new Update().putAll(Document.parse("{\"flags\":[" + FLAG + "]}")).checkPrograms();
            assertEquals("1.5e-07", EvaluationContext.fromMap(Map.of("company", 1.5e-7)).getCompany());
        } finally {
            Locale.setDefault(before);
        }
    }
}
