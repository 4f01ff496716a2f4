package kontor.kernel.builtin;

import java.util.ArrayList;
import java.util.List;

/** Splits a long text into numbered parts, because Slack silently truncates a message at 40,000 characters. */
final class SlackParts {
    // Leaves room for the part's number. The characters &, < and > count with the length of their escapes.
    private static final int LONGEST = 39_900;

    private SlackParts() {}

    /** Returns the text, or its parts, each with its number: {@code (1/3) ...}. */
    static List<String> of(String text) {
        var parts = new ArrayList<String>();
        var begin = 0;
        while (begin < text.length()) {
            var end = end(text, begin);
            parts.add(text.substring(begin, end));
            begin = end;
        }
        if (parts.size() < 2) {
            return List.of(text);
        }
        for (int i = 0; i < parts.size(); i++) {
            parts.set(i, "(" + (i + 1) + "/" + parts.size() + ") " + parts.get(i));
        }
        return parts;
    }

    // A part ends after the last line that fits, or after the last character that fits if one line is too long.
    private static int end(String text, int begin) {
        var line = begin;
        var room = LONGEST;
        for (int at = begin; at < text.length(); at += Character.charCount(text.codePointAt(at))) {
            room -= length(text.codePointAt(at));
            if (room < 0) {
                return line > begin ? line : at;
            }
            if (text.charAt(at) == '\n') {
                line = at + 1;
            }
        }
        return text.length();
    }

    private static int length(int character) {
        return switch (character) {
            case '&' -> "&amp;".length();
            case '<', '>' -> "&lt;".length();
            default -> Character.charCount(character);
        };
    }
}
