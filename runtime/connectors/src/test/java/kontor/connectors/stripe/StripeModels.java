package kontor.connectors.stripe;

import com.fasterxml.jackson.databind.JsonNode;
import com.stripe.model.ExpandableField;
import com.stripe.model.StripeError;
import com.stripe.net.ApiRequestParams.EnumParam;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kontor.kernel.model.Json;
import okhttp3.HttpUrl;

/** Compares requests and answers with the classes of Stripe's library, which are generated from its OpenAPI description. */
final class StripeModels {
    private static final Set<String> ENVELOPE =
            Set.of("object", "url", "has_more", "next_page", "next_page_url", "previous_page_url", "data");
    private static final Set<String> NAMESPACES = Set.of("v2", "core", "checkout");

    /** Each field that the library lacks, or has with another type. */
    final Set<String> misfits = new TreeSet<>();
    /** The operations seen, such as {@code checkout.SessionCreate}. */
    final Set<String> operations = new TreeSet<>();

    void check(String method, String url, String body, JsonNode answer) throws ClassNotFoundException {
        var isJson = body.startsWith("{");
        var parsed = HttpUrl.get("http://stripe" + url + (isJson || body.isEmpty() ? "" : "?" + body));
        var path = new ArrayList<>(parsed.pathSegments());
        path.remove("v1");
        var resource = new StringBuilder();
        while (NAMESPACES.contains(path.getFirst())) {
            resource.append(path.removeFirst()).append('.');
        }
        resource.append(camel(path.getFirst().replaceFirst("s$", "")));
        var operation = resource + verb(method.equals("POST"), path);
        operations.add(operation);
        var params = Class.forName("com.stripe.param." + operation + "Params");
        var model = Class.forName("com.stripe.model." + resource);
        compare(operation, isJson ? Json.parse(body) : tree(parsed), params, !isJson);
        for (var expanded : parsed.queryParameterValues("expand[0]")) {
            require(
                    field(model, expanded)
                            .filter(one -> one.getType() == ExpandableField.class)
                            .isPresent(),
                    operation + " expands " + expanded);
        }
        if (answer.has("error")) {
            compare("error", answer.path("error"), StripeError.class, false);
        } else if (answer.has("data")) {
            compareList(resource.toString(), answer, model);
        } else {
            compare(resource.toString(), answer, model, false);
        }
    }

    private static String verb(boolean isPost, List<String> path) {
        if (path.size() > 2 || path.getLast().equals("search")) {
            return camel(path.getLast());
        } else if (path.size() == 2 || path.getFirst().equals("account")) {
            return isPost ? "Update" : "Retrieve";
        }
        return isPost ? "Create" : "List";
    }

    private static String camel(String name) {
        return Arrays.stream(name.split("_", -1))
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining());
    }

    private static JsonNode tree(HttpUrl form) {
        var tree = Json.object();
        for (var name : form.queryParameterNames()) {
            var pointer = "/" + name.replace("]", "").replace('[', '/');
            int last = pointer.lastIndexOf('/');
            (last == 0 ? tree : tree.withObject(pointer.substring(0, last)))
                    .put(pointer.substring(last + 1), form.queryParameter(name));
        }
        return tree;
    }

    // The library takes any object for a parameter that has several forms.
    private void compare(String place, JsonNode value, Type type, boolean isForm) {
        if (value.isNull() || type == Object.class) {
            return;
        }
        if (type instanceof ParameterizedType generic) {
            var element = List.of(generic.getActualTypeArguments()).getLast();
            if (generic.getRawType() != ExpandableField.class) {
                require(isForm || (generic.getRawType() == Map.class ? value.isObject() : value.isArray()), place);
                value.forEach(one -> compare(place, one, element, isForm));
            } else if (!value.isTextual()) {
                compare(place, value, element, isForm);
            }
        } else if (((Class<?>) type).getGenericSuperclass() instanceof ParameterizedType collection
                && value.has("data")) {
            compareList(place, value, collection.getActualTypeArguments()[0]);
        } else if (value.isObject()) {
            for (var member : value.properties()) {
                var inner = place + "." + member.getKey();
                field((Class<?>) type, member.getKey())
                        .ifPresentOrElse(
                                one -> compare(inner, member.getValue(), one.getGenericType(), isForm),
                                () -> misfits.add(inner));
            }
        } else {
            require(fits(value, (Class<?>) type, isForm), place);
        }
    }

    private void compareList(String place, JsonNode list, Type element) {
        list.fieldNames().forEachRemaining(name -> require(ENVELOPE.contains(name), "list." + name));
        list.path("data").forEach(one -> compare(place, one, element, false));
    }

    private static boolean fits(JsonNode value, Class<?> type, boolean isForm) {
        if (type.isEnum()) {
            return Arrays.stream(type.getEnumConstants())
                    .anyMatch(one -> ((EnumParam) one).getValue().equals(value.asText()));
        } else if (type == String.class || type == Instant.class) {
            return value.isTextual();
        } else if (type == Boolean.class) {
            return isForm ? value.asText().matches("true|false") : value.isBoolean();
        }
        return Number.class.isAssignableFrom(type) && (isForm ? value.asText().matches("\\d+") : value.isNumber());
    }

    // Gson's @SerializedName is on the class path only at run time.
    private static Optional<Field> field(Class<?> type, String name) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(one -> Arrays.toString(one.getAnnotations()).contains("\"" + name + "\""))
                .findFirst();
    }

    private void require(boolean fits, String place) {
        if (!fits) {
            misfits.add(place);
        }
    }
}
