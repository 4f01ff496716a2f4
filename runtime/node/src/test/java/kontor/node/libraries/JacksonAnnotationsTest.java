package kontor.node.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shapes;
import kontor.node.Businesses;
import kontor.node.change.Choir;
import kontor.node.change.Operator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A record is stored in one form, whichever Jackson its annotations come from. */
@Tag("slow")
class JacksonAnnotationsTest {
    private static final String SCORE = """
            import com.fasterxml.jackson.annotation.*;
            import com.fasterxml.jackson.core.*;
            import com.fasterxml.jackson.databind.*;
            import com.fasterxml.jackson.databind.annotation.*;
            import com.fasterxml.jackson.databind.node.*;
            import com.fasterxml.jackson.databind.util.StdConverter;
            import java.io.IOException;
            import java.time.Instant;

            @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
            @JsonInclude(JsonInclude.Include.NON_NULL)
            public record Score(
                    @JsonProperty("opus") String workNumber,
                    @Nullable String firstLine,
                    @JsonSerialize(using = com.fasterxml.jackson.databind.ser.std.ToStringSerializer.class) long barCount,
                    @JsonSerialize(contentUsing = Writes.class) @JsonDeserialize(contentUsing = Reads.class) List<Cue> cues,
                    @JsonSerialize(keyUsing = KeyWrites.class) @JsonDeserialize(keyUsing = KeyReads.class) Map<String, Integer> keys,
                    @JsonSerialize(converter = Joins.class) @JsonDeserialize(converter = Splits.class) List<String> words,
                    Loud loud,
                    Mark mark,
                    JsonNode notes) {
                public record Cue(Singer.Voice voice, Instant at) {}

                @JsonNaming(Shouts.class) public record Loud(BigDecimal level) {}

                @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "is")
                @JsonSubTypes(@JsonSubTypes.Type(value = Rest.class, name = "rest"))
                public interface Mark {}
                public record Rest(int beats) implements Mark {}

                static final class Writes extends JsonSerializer<Cue> {
                    public void serialize(Cue cue, JsonGenerator out, SerializerProvider provider) throws IOException {
                        out.writeStartArray();
                        out.writeObject(cue.voice);
                        provider.defaultSerializeValue(cue.at, out);
                        out.writeEndArray();
                    }
                }
                static final class Reads extends JsonDeserializer<Cue> {
                    public Cue deserialize(JsonParser in, DeserializationContext context) throws IOException {
                        JsonNode pair = context.readTree(in);
                        if (pair.size() != 2) throw new JsonParseException(in, "a cue is a pair");
                        return new Cue(
                                context.readTreeAsValue(pair.get(0), Singer.Voice.class),
                                context.readTreeAsValue(pair.get(1), Instant.class));
                    }
                }
                static final class KeyWrites extends JsonSerializer<String> {
                    public void serialize(String key, JsonGenerator out, SerializerProvider provider) throws IOException {
                        out.writeFieldName("#" + key);
                    }
                }
                static final class KeyReads extends KeyDeserializer {
                    public Object deserializeKey(String key, DeserializationContext context) { return key.substring(1); }
                }
                static final class Joins extends StdConverter<List<String>, String> {
                    public String convert(List<String> words) { return String.join(" ", words); }
                }
                static final class Splits extends StdConverter<String, List<String>> {
                    public List<String> convert(String text) { return List.of(text.split(" ")); }
                }
                static final class Shouts extends PropertyNamingStrategies.NamingBase {
                    public String translate(String name) { return name.toUpperCase(); }
                }

                public static final class Example implements java.util.function.Supplier<Score> {
                    public Score get() {
                        return new Score("7", null, 12, List.of(new Cue(Singer.Voice.BASS, Instant.EPOCH)), Map.of("c", 1),
                                List.of("la", "li"), new Loud(new BigDecimal("0.5")), new Rest(2),
                                JsonNodeFactory.instance.objectNode().put("tempo", 90).putNull("key"));
                    }
                }
            }""";

    private static final String STORED = """
            {'opus':'7','bar_count':'12','cues':[['bass','1970-01-01T00:00:00Z']],'keys':{'#c':1},'words':'la li',
             'loud':{'LEVEL':0.5},'mark':{'is':'rest','beats':2},'notes':{'tempo':90,'key':null}}""";

    enum Jackson {
        THE_NODES,
        AN_OLDER_ONE,
        ONE_WITH_NEWER_ANNOTATIONS
    }

    @TempDir
    static Path folder;

    @SuppressWarnings("NullAway.Init") // Set before all tests.
    private static Path business;

    @BeforeAll
    static void compile() {
        business = Choir.then("").type("choir.Score", SCORE).jarUsing(folder, Jars.published(Jars.OLD_JACKSON));
    }

    @ParameterizedTest
    @EnumSource
    void annotationsTreesAndSerializersKeepTheirMeaning(Jackson jackson) throws Exception {
        var libraries = new ArrayList<>(jackson == Jackson.THE_NODES ? List.of() : Jars.published(Jars.OLD_JACKSON));
        if (jackson == Jackson.ONE_WITH_NEWER_ANNOTATIONS) {
            var pom = "META-INF/maven/com.fasterxml.jackson.core/jackson-annotations/pom.properties";
            libraries.add(Jars.with(folder, libraries.removeLast(), pom, "version=2.999"));
        }
        var release = Businesses.load(List.of(Jars.nested(business, libraries)));
        var loader = release.loader();
        var example = loader.loadClass("choir.Score$Example").getConstructor().newInstance();
        var score = ((Supplier<?>) example).get();

        assertThat(loader.loadClass(ObjectMapper.class.getName()).equals(ObjectMapper.class))
                .isEqualTo(jackson == Jackson.THE_NODES);
        assertThat(loader.loadClass(JsonProperty.class.getName()).equals(JsonProperty.class))
                .isEqualTo(jackson != Jackson.ONE_WITH_NEWER_ANNOTATIONS);
        assertThat(Json.parse(Json.text(Json.of(score)))).isEqualTo(Operator.json(STORED));
        assertThat(Json.as(Operator.json(STORED), score.getClass())).isEqualTo(score);
        assertThat(Shapes.struct(score.getClass()).fields().getLast().form()).isNull();
        assertThatThrownBy(() -> Json.as(Operator.json("{'cues':[[]]}"), score.getClass()))
                .asString()
                .contains("KON-1422", "a cue is a pair");
        release.unload();
    }
}
