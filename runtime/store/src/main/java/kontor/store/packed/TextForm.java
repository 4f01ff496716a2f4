package kontor.store.packed;

/** The encodings of a packed text. The ordinal is stored, in the two low bits of the text's length. */
enum TextForm {
    UTF_8,
    /** Pairs of lower-case hexadecimal digits, as one byte each. */
    HEX,
    /** For a text with half a surrogate pair, which UTF-8 cannot hold. */
    CHARS,
    NULL;

    static final int BITS = 2;
    private static final TextForm[] ALL = values();

    static TextForm inHeader(long header) {
        return ALL[(int) (header & ((1 << BITS) - 1))];
    }

    static TextForm of(String text) {
        if (Packer.isHex(text)) {
            return HEX;
        }
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                if (Character.isBmpCodePoint(text.codePointAt(i))) {
                    return CHARS;
                }
                i++;
            }
        }
        return UTF_8;
    }

    @SuppressWarnings("EnumOrdinal")
    long header(int length) {
        return (long) length << BITS | ordinal();
    }
}
