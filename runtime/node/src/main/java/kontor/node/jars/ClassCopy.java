package kontor.node.jars;

import java.lang.classfile.Attribute;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.MethodParametersAttribute;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AccessFlag;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import kontor.sdk.Noun;

/**
 * One jar's copy of a class. Copies are compared by writing them anew, without what only a compiler or its options have chosen: the version,
 * debug information, stack maps, and the order of constants and methods. Its methods throw {@link IllegalArgumentException} for a malformed file.
 */
final class ClassCopy {
    private static final ClassFile FILES = ClassFile.of(
            ClassFile.DebugElementsOption.DROP_DEBUG,
            ClassFile.LineNumbersOption.DROP_LINE_NUMBERS,
            ClassFile.StackMapsOption.DROP_STACK_MAPS,
            ClassFile.AttributesProcessingOption.DROP_UNKNOWN_ATTRIBUTES);
    private static final Pattern TYPE = Pattern.compile("L([^;<()]+)[;<]");

    private final ClassModel model;

    ClassCopy(byte[] bytes) {
        this.model = FILES.parse(bytes);
    }

    /** Whether both have the same components or constants in the same order, with the same annotations. */
    boolean hasDataOf(ClassCopy other) {
        return Arrays.equals(written(this::data), other.written(other::data));
    }

    /** Whether code that was compiled against the other copy finds all its fields and methods in this one. */
    boolean hasMembersOf(ClassCopy other) {
        return members().containsAll(other.members());
    }

    boolean isLike(ClassCopy other) {
        return Arrays.equals(written(this::whole), other.written(other::whole));
    }

    /** Whether it is a record, an enum, or the interface of a noun without rows. */
    boolean isData() {
        return model.flags().has(AccessFlag.ENUM)
                || model.findAttribute(Attributes.record()).isPresent()
                || model.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                        .flatMap(all -> all.annotations().stream())
                        .anyMatch(one -> one.className().equalsString(Noun.class.descriptorString()));
    }

    /** Returns the internal names of all classes that it names. */
    Stream<String> mentions() {
        return StreamSupport.stream(model.constantPool().spliterator(), false).flatMap(entry -> switch (entry) {
            case ClassEntry type -> Stream.of(type.asInternalName());
            case Utf8Entry text -> typesIn(text);
            default -> Stream.<String>empty();
        });
    }

    /** Whether it calls or refers to a constructor of a class. */
    boolean constructs(String type) {
        return StreamSupport.stream(model.constantPool().spliterator(), false)
                .anyMatch(entry -> entry instanceof MethodRefEntry method
                        && method.name().equalsString("<init>")
                        && method.owner().asInternalName().equals(type));
    }

    /** Returns the names of a record's components, in their order. */
    List<String> componentNames() {
        return model.findAttribute(Attributes.record()).stream()
                .flatMap(record -> record.components().stream())
                .map(component -> component.name().stringValue())
                .toList();
    }

    /** Returns the internal names of the classes in the types of a record's components. */
    Stream<String> componentTypes() {
        return model.findAttribute(Attributes.record()).stream()
                .flatMap(record -> record.components().stream())
                .flatMap(component -> typesIn(component
                        .findAttribute(Attributes.signature())
                        .map(SignatureAttribute::signature)
                        .orElse(component.descriptor())));
    }

    private static Stream<String> typesIn(Utf8Entry signature) {
        return TYPE.matcher(signature.stringValue()).results().map(type -> type.group(1));
    }

    private Set<String> members() {
        return Stream.concat(
                        model.fields().stream()
                                .filter(field -> isForOthers(field.flags().flags()))
                                .map(field -> field.fieldName() + " " + field.fieldType()),
                        model.methods().stream()
                                .filter(method -> isForOthers(method.flags().flags()))
                                .map(ClassCopy::signature)
                                .filter(signature -> !signature.startsWith("<clinit>")))
                .collect(Collectors.toSet());
    }

    private static boolean isForOthers(Set<AccessFlag> flags) {
        return !flags.contains(AccessFlag.PRIVATE) && !flags.contains(AccessFlag.SYNTHETIC);
    }

    private static String signature(MethodModel method) {
        return method.methodName().stringValue() + method.methodType().stringValue();
    }

    private byte[] written(Consumer<ClassBuilder> content) {
        return FILES.build(model.thisClass().asSymbol(), content);
    }

    private void data(ClassBuilder out) {
        model.attributes().stream()
                .filter(one -> one instanceof RecordAttribute || one instanceof RuntimeVisibleAnnotationsAttribute)
                .sorted(Comparator.comparing(ClassCopy::name))
                .forEach(one -> out.with((ClassElement) one));
        model.fields().stream()
                .filter(field ->
                        field.flags().has(AccessFlag.ENUM) || !field.flags().has(AccessFlag.STATIC))
                .forEach(out::with);
    }

    private static String name(Attribute<?> attribute) {
        return attribute.attributeName().stringValue();
    }

    private void whole(ClassBuilder out) {
        data(out);
        out.withFlags(model.flags().flagsMask()).withInterfaces(model.interfaces());
        model.superclass().ifPresent(out::withSuperclass);
        model.fields().stream()
                .filter(field ->
                        field.flags().has(AccessFlag.STATIC) && !field.flags().has(AccessFlag.ENUM))
                .sorted(Comparator.comparing(
                        (FieldModel field) -> field.fieldName().stringValue()))
                .forEach(out::with);
        model.methods().stream()
                .sorted(Comparator.comparing(ClassCopy::signature))
                .forEach(method -> out.transformMethod(method, (copy, element) -> {
                    if (element instanceof CodeModel code) {
                        copy.transformCode(code, CodeTransform.ACCEPT_ALL);
                    } else if (!(element instanceof MethodParametersAttribute)) {
                        copy.with(element);
                    }
                }));
    }
}
