package kontor.harness.workload;

import java.time.LocalDate;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** An address list as CSV: 13 columns, about 110 bytes a row, and the same in every call. */
final class Contacts {
    private static final String HEADER =
            "id,firstName,lastName,email,phone,born,street,zip,city,country,balance,visits,active\n";
    private static final List<String> COUNTRIES = List.of("DE", "AT", "CH", "FR", "NL", "PL");
    private static final String CONSONANTS = "bdfghklmnprstvwz";
    private static final String VOWELS = "aeiou";

    private Contacts() {}

    static String csv(long rows) {
        return LongStream.range(0, rows).mapToObj(Contacts::row).collect(Collectors.joining("\n", HEADER, "\n"));
    }

    // The values are random, so that a store that compresses them gains no more than with real ones.
    private static String row(long number) {
        var random = new SplittableRandom(number);
        return String.join(
                ",",
                "c" + number,
                name(random, 3),
                name(random, 3),
                word(random, 1) + number + "@example.com",
                "+49 " + random.nextInt(10_000_000, 100_000_000),
                LocalDate.ofEpochDay(random.nextInt(-10_000, 13_000)).toString(),
                name(random, 4) + " " + random.nextInt(1, 200),
                Integer.toString(random.nextInt(10_000, 100_000)),
                name(random, 3),
                COUNTRIES.get(random.nextInt(COUNTRIES.size())),
                random.nextInt(1_000) + "." + random.nextInt(10, 100),
                Integer.toString(random.nextInt(50)),
                Boolean.toString(random.nextBoolean()));
    }

    private static String name(SplittableRandom random, int syllables) {
        var word = word(random, syllables);
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }

    private static String word(SplittableRandom random, int syllables) {
        var word = new StringBuilder();
        for (int i = 0; i < syllables; i++) {
            word.append(CONSONANTS.charAt(random.nextInt(CONSONANTS.length())));
            word.append(VOWELS.charAt(random.nextInt(VOWELS.length())));
        }
        return word.toString();
    }
}
