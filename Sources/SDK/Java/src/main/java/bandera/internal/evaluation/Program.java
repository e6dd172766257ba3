package bandera.internal.evaluation;

import bandera.internal.base.Text;
import bandera.internal.json.Document;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A regular expression that a node has compiled. It runs in linear time, by Thompson's algorithm. */
record Program(Instruction[] code) {
    private static final int INSTRUCTIONS_MAX = 2_048;

    /** Returns null unless every instruction is known and leads to another. */
    static Program of(Object json) {
        try {
            Document d = Document.of(json);
            List<int[]> classes = new ArrayList<>();
            for (Object ranges : d.list("classes")) {
                Text.require(ranges instanceof List<?> list && list.size() % 2 == 0, "invalid class");
                classes.add(((List<?>) ranges).stream().mapToInt(c -> index(c, Integer.MAX_VALUE)).toArray());
            }
            Instruction[] code = new Instruction[d.list("code").size()];
            Text.require(code.length > 0 && code.length <= INSTRUCTIONS_MAX, "invalid size");
            Arrays.setAll(code, i -> instruction(d.list("code").get(i), classes, i + 1, code.length));
            return new Program(code);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static Instruction instruction(Object json, List<int[]> classes, int next, int size) {
        List<?> words = json instanceof List<?> list && !list.isEmpty() ? list : List.of("");
        Object last = words.get(words.size() - 1);
        return switch (words.get(0) + "/" + words.size()) {
            case "match/1" -> new Instruction(Op.MATCH, 0, 0, null, null);
            case "class/2" ->
                new Instruction(Op.CLASS, index(next, size), 0, classes.get(index(last, classes.size())), null);
            case "jump/2", "split/3" ->
                new Instruction(Op.SPLIT, index(words.get(1), size), index(last, size), null, null);
            case "assert/2" -> new Instruction(Op.ASSERT, index(next, size), 0, null,
                    Anchor.valueOf(String.valueOf(last).toUpperCase(Locale.ROOT)));
            default -> throw new IllegalArgumentException("unknown instruction");
        };
    }

    private static int index(Object word, int limit) {
        Text.require(word instanceof Number n && n.doubleValue() >= 0 && n.doubleValue() < limit, "invalid index");
        return ((Number) word).intValue();
    }

    boolean matches(String text) {
        boolean anchored = code[0].anchor == Anchor.TEXT_START;
        Run run = new Run(code, text);
        int position = 0;
        while (!run.step(position)) {
            if (position == text.length() || anchored && run.survivors == 0) {
                return false;
            }
            position += Character.charCount(text.codePointAt(position));
        }
        return true;
    }

    enum Op { MATCH, CLASS, SPLIT, ASSERT }

    enum Anchor { TEXT_START, TEXT_END, LAST_LINE_END, LINE_START, LINE_END, WORD_BOUNDARY, NOT_WORD_BOUNDARY }

    record Instruction(Op op, int next, int other, int[] ranges, Anchor anchor) {
        boolean consumes(int c) {
            int found = Arrays.binarySearch(ranges, c);
            return found >= 0 || (-found - 1) % 2 == 1;
        }
    }

    /** The threads of one match. */
    private static final class Run {
        private final Instruction[] code;
        private final String text;
        private final int[] visitedAfter;
        private int[] stack;
        private int[] waiting;
        private int survivors;

        Run(Instruction[] code, String text) {
            this.code = code;
            this.text = text;
            visitedAfter = new int[code.length];
            // Each class and each split adds at most one thread.
            stack = new int[code.length + 1];
            waiting = new int[code.length + 1];
        }

        /** Runs all threads over one code point, and returns whether one has matched. */
        boolean step(int position) {
            int[] spare = stack;
            stack = waiting;
            waiting = spare;
            int size = survivors;
            survivors = 0;
            stack[size++] = 0;
            int c = at(position);
            while (size > 0) {
                int index = stack[--size];
                if (visitedAfter[index] > position) {
                    continue;
                }
                visitedAfter[index] = position + 1;
                Instruction instruction = code[index];
                if (instruction.op == Op.MATCH) {
                    return true;
                } else if (instruction.op == Op.SPLIT) {
                    stack[size++] = instruction.next;
                    stack[size++] = instruction.other;
                } else if (instruction.op == Op.CLASS && instruction.consumes(c)) {
                    waiting[survivors++] = instruction.next;
                } else if (instruction.op == Op.ASSERT && holds(instruction.anchor, position)) {
                    stack[size++] = instruction.next;
                }
            }
            return false;
        }

        private boolean holds(Anchor anchor, int position) {
            int rest = text.length() - position;
            return switch (anchor) {
                case TEXT_START -> position == 0;
                case TEXT_END -> rest == 0;
                case LAST_LINE_END -> rest == 0 || rest == 1 && at(position) == '\n';
                case LINE_START -> position == 0 || rest > 0 && at(position - 1) == '\n';
                case LINE_END -> rest == 0 || at(position) == '\n';
                case WORD_BOUNDARY -> isWord(at(position - 1)) != isWord(at(position));
                case NOT_WORD_BOUNDARY -> isWord(at(position - 1)) == isWord(at(position));
            };
        }

        private int at(int position) {
            return position >= 0 && position < text.length() ? text.codePointAt(position) : -1;
        }

        private static boolean isWord(int c) {
            return c == '_' || c > 0 && c < 0x80 && Character.isLetterOrDigit(c);
        }
    }
}
