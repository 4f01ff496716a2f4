package kontor.kernel.lint;

import java.lang.classfile.ClassModel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.lint.WaitScan.Filter;
import kontor.kernel.lint.WaitScan.Site;
import kontor.sdk.Rule;
import kontor.sdk.spi.Code;

/** Finds the waits whose plain predicate may use up an event that another wait of the same run needs. */
final class DroppedEvents {

    private final ClassIndex classes;
    private final UseIndex uses;
    private final OwnCalls calls;
    private final Wires wires;

    DroppedEvents(ClassIndex classes, List<ClassModel> own, Wires wires) {
        this.classes = classes;
        this.uses = new UseIndex(classes);
        this.calls = new OwnCalls(
                classes,
                uses,
                own.stream().map(type -> type.thisClass().asInternalName()).toList());
        this.wires = wires;
    }

    /** Returns a warning for each such wait of a rule. */
    List<Caveat> in(String rule, List<MethodKey> body) {
        var methods = calls.from(body);
        var sites = new LinkedHashMap<MethodKey, List<Site>>();
        for (var method : methods) {
            var scan = new WaitScan(wires);
            scan.read(method.model());
            sites.put(method.key(), scan.sites());
        }
        var warnings = new ArrayList<Caveat>();
        for (var method : methods) {
            for (var site : sites.getOrDefault(method.key(), List.of())) {
                if (site.filter() != Filter.SAFE && hasRival(site, methods, sites)) {
                    warnings.add(new Caveat(
                            warning(rule, new Frame(method, site.line(), null, false, 0)),
                            Rule.Guarantee.KEEP_REJECTED_EVENTS));
                }
            }
        }
        return warnings;
    }

    private boolean hasRival(Site site, List<Method> methods, Map<MethodKey, List<Site>> sites) {
        var waits = new Repetition(
                classes,
                uses,
                calls,
                method -> sites.getOrDefault(method.key(), List.of()).stream()
                        .filter(site::mayShareType)
                        .count());
        // In its next round, a constant predicate would reject the same events.
        return site.filter() == Filter.CONSTANT
                ? methods.stream().mapToLong(waits.places()).sum() > 1
                : !waits.isOnceIn(methods.getFirst(), methods.size());
    }

    private static String warning(String rule, Frame place) {
        return Code.PREDICATE_DROPS_EVENTS + " rule " + rule + " has a next(...) with a predicate (" + place.file()
                + ":"
                + place.sourceLine()
                + ") and may wait for that type again, but an event that the predicate rejects reaches no"
                + " later wait of the run. Wrap the predicate in WaitFilter.keepingOthers(...) if events may arrive out of order,"
                + " or in WaitFilter.droppingOthers(...) if that is intended";
    }
}
