package kontor.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import kontor.kernel.lint.ClassFiles;
import kontor.sdk.Rule;
import org.jspecify.annotations.Nullable;

/**
 * Finds the classes that a release's rules need and cannot load. It follows every path through the business's own
 * code. In a library it follows only the instructions that each call executes, since the others may be for an optional
 * dependency.
 */
final class MissingClasses {
    private final ReleaseClassLoader loader;
    private final Set<String> businesses = new LinkedHashSet<>();
    private final Map<String, Optional<Type>> types = new HashMap<>();
    private final ClassFiles files = new ClassFiles(this::read);
    private final Set<String> inOwnJars = new HashSet<>();
    private final Set<String> needed = new HashSet<>();
    private final Set<String> instantiated = new LinkedHashSet<>();
    private final Set<String> invoked = new HashSet<>();
    private final Set<String> visited = new HashSet<>();
    private final Deque<Method> waiting = new ArrayDeque<>();
    private final Map<String, MissingClass> missing = new TreeMap<>();

    private record Type(String name, ClassModel model, boolean isOwn) {
        Stream<String> supertypes() {
            return Stream.concat(model.superclass().stream(), model.interfaces().stream())
                    .map(ClassEntry::asInternalName);
        }
    }

    /** A place in the business's own code, and the last other class on the way from there. */
    private record Place(String own, @Nullable String other) {
        static Place of(String name) {
            return new Place(dotted(name), null);
        }

        Place through(String name) {
            return new Place(own, dotted(name));
        }

        String text() {
            return other == null ? own : own + " through " + other;
        }
    }

    private record Method(Type owner, CodeModel code, Place from) {}

    private MissingClasses(ReleaseClassLoader loader) {
        this.loader = loader;
    }

    /** Returns the missing classes, ordered by name. */
    static List<MissingClass> of(ReleaseClassLoader loader, List<? extends Class<?>> businesses) {
        var scan = new MissingClasses(loader);
        businesses.forEach(business -> scan.businesses.add(business.getName().replace('.', '/')));
        scan.businesses.forEach(scan::begin);
        while (!scan.waiting.isEmpty()) {
            while (!scan.waiting.isEmpty()) {
                scan.read(scan.waiting.poll());
            }
            List.copyOf(scan.instantiated).forEach(scan::visitOverrides);
        }
        return List.copyOf(scan.missing.values());
    }

    private void begin(String business) {
        construct(business, Place.of(business));
        type(business).stream()
                .flatMap(type -> type.model().findAttribute(Attributes.nestMembers()).stream())
                .flatMap(nest -> nest.nestMembers().stream())
                .flatMap(member -> type(member.asInternalName()).stream())
                .filter(member -> member.model().fields().stream()
                        .anyMatch(field -> field.fieldType().stringValue().startsWith(ruleDescriptor())))
                .forEach(holder -> construct(holder.name(), Place.of(holder.name())));
    }

    private static String ruleDescriptor() {
        return "L" + Rule.class.getName().replace('.', '/');
    }

    /** Visits a class that is made by reflection. */
    private void construct(String name, Place from) {
        instantiate(name, from);
        type(name)
                .ifPresent(type -> type.model().methods().stream()
                        .filter(method -> method.methodName().equalsString(ConstantDescs.INIT_NAME))
                        .forEach(method -> visit(type, method, from)));
    }

    private void read(Method method) {
        try {
            followAll(method);
        } catch (IllegalArgumentException malformed) {
            // A class file is parsed as it is read. The JVM may never need this method.
        }
    }

    private void followAll(Method method) {
        var owner = method.owner();
        for (var step : NeededInstructions.of(method.code(), owner.isOwn())) {
            var from = owner.isOwn()
                    ? new Place(dotted(owner.name()) + (step.line() > 0 ? " (line " + step.line() + ")" : ""), null)
                    : method.from().through(owner.name());
            follow(step.instruction(), owner.isOwn(), from);
        }
    }

    private void follow(Instruction instruction, boolean isOwn, Place from) {
        switch (instruction) {
            case NewObjectInstruction made -> instantiate(made.className().asInternalName(), from);
            case InvokeInstruction call ->
                call(
                        call.owner().asInternalName(),
                        call.name().stringValue() + call.type().stringValue(),
                        call.opcode() == Opcode.INVOKESTATIC || call.opcode() == Opcode.INVOKESPECIAL,
                        from);
            case FieldInstruction field -> initialise(field.owner().asInternalName(), from);
            case NewReferenceArrayInstruction array ->
                need(array.componentType().asInternalName(), from);
            case TypeCheckInstruction check when isOwn -> need(check.type().asInternalName(), from);
            case InvokeDynamicInstruction lambda when isOwn -> lambda(lambda, from);
            case ConstantInstruction load when load.constantValue() instanceof ClassDesc type -> literal(type, from);
            default -> {
                // Names no class.
            }
        }
    }

    private void lambda(InvokeDynamicInstruction lambda, Place from) {
        need(internal(lambda.typeSymbol().returnType()), from);
        for (var argument : lambda.bootstrapArgs()) {
            if (argument instanceof DirectMethodHandleDesc target) {
                var owner = internal(target.owner());
                if (target.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR) {
                    instantiate(owner, from);
                }
                call(owner, target.methodName() + target.lookupDescriptor(), true, from);
            }
        }
    }

    // A vocabulary names the records that the node makes from JSON.
    private void literal(ClassDesc literal, Place from) {
        var name = internal(literal);
        need(name, from);
        type(name)
                .filter(type -> type.isOwn()
                        && type.model().findAttribute(Attributes.record()).isPresent())
                .ifPresent(_ -> construct(name, from));
    }

    private void call(String owner, String signature, boolean isBound, Place from) {
        initialise(owner, from);
        invoked.add(signature);
        // A library's method may be overridden in the class that the object really has.
        if (isBound
                || instantiated.contains(owner)
                || type(owner).filter(Type::isOwn).isPresent()) {
            resolve(owner, signature, from);
        }
    }

    private void resolve(String owner, String signature, Place from) {
        lineage(owner)
                .flatMap(type -> type.model().methods().stream()
                        .filter(method -> signature(method).equals(signature))
                        .map(method -> Map.entry(type, method)))
                .findFirst()
                .ifPresent(found -> visit(found.getKey(), found.getValue(), from));
    }

    private void visitOverrides(String name) {
        for (var type : lineage(name).filter(Type::isOwn).toList()) {
            // The JDK or a library calls the methods of its interfaces.
            boolean isCalledBack = type.supertypes()
                    .anyMatch(above -> !above.matches("java/lang/(Object|Record|Enum)|kontor/sdk/Business")
                            && type(above).filter(Type::isOwn).isEmpty());
            type.model().methods().stream()
                    .filter(method -> !method.flags().has(AccessFlag.STATIC)
                            && !method.flags().has(AccessFlag.PRIVATE)
                            && !method.methodName().equalsString(ConstantDescs.INIT_NAME))
                    .filter(method -> invoked.contains(signature(method))
                            || (isCalledBack && method.flags().has(AccessFlag.PUBLIC)))
                    .forEach(method -> visit(type, method, Place.of(name)));
        }
    }

    /** Returns a class and its supertypes, as far as they are in the release's jars. */
    private Stream<Type> lineage(String name) {
        return type(name).stream()
                .flatMap(
                        type -> Stream.concat(Stream.of(type), type.supertypes().flatMap(this::lineage)));
    }

    private void instantiate(String name, Place from) {
        instantiated.add(name);
        initialise(name, from);
    }

    private void initialise(String name, Place from) {
        need(name, from);
        type(name)
                .ifPresent(type -> type.model().methods().stream()
                        .filter(method -> method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME))
                        .forEach(method -> visit(type, method, from)));
    }

    private void visit(Type owner, MethodModel method, Place from) {
        if (visited.add(owner.name() + "." + signature(method))) {
            method.code().ifPresent(code -> waiting.add(new Method(owner, code, from)));
        }
    }

    private void need(String name, Place from) {
        if (name.startsWith("[")) {
            need(internal(ClassDesc.ofDescriptor(name)), from);
        } else if (!name.startsWith("java/") && needed.add(name)) {
            type(name).ifPresent(type -> type.supertypes().forEach(above -> need(above, from.through(name))));
            if (!loader.hasClass(name)) {
                missing.put(name, new MissingClass(dotted(name), from.text()));
            }
        }
    }

    /** Returns a class of the release's jars. */
    private Optional<Type> type(String name) {
        return types.computeIfAbsent(
                name,
                _ -> Optional.ofNullable(files.readableType(name))
                        .map(model -> new Type(
                                name, model, inOwnJars.contains(name) && (isOfBusiness(name) || !probes(model)))));
    }

    private byte @Nullable [] read(String name) {
        try {
            var source = loader.source(name);
            if (source != null && source.isOwn()) {
                inOwnJars.add(name);
            }
            return source == null ? null : source.bytes();
        } catch (SecurityException unreadable) {
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isOfBusiness(String name) {
        return businesses.stream().anyMatch(business -> name.equals(business) || name.startsWith(business + "$"));
    }

    /** Whether a class looks for other classes, and so knows that some may be absent. */
    private static boolean probes(ClassModel model) {
        return StreamSupport.stream(model.constantPool().spliterator(), false)
                .anyMatch(entry -> entry instanceof Utf8Entry text
                        && (text.equalsString("java/lang/ClassNotFoundException")
                                || text.equalsString("java/lang/NoClassDefFoundError")));
    }

    private static String signature(MethodModel method) {
        return method.methodName().stringValue() + method.methodType().stringValue();
    }

    private static String internal(ClassDesc type) {
        if (type.isArray()) {
            return internal(type.componentType());
        }
        var descriptor = (type.isPrimitive() ? ConstantDescs.CD_Object : type).descriptorString();
        return descriptor.substring(1, descriptor.length() - 1);
    }

    private static String dotted(String name) {
        return name.replace('/', '.');
    }
}
