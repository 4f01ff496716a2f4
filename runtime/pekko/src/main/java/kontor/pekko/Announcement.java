package kontor.pekko;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kontor.pekko.cluster.RosterSeat;
import org.apache.pekko.cluster.Member;
import org.jetbrains.annotations.ApiStatus;

/**
 * Internal: the settings that another member has announced. They travel as its cluster roles, which every member knows
 * for as long as that one belongs to the cluster. A node of an earlier version announces none.
 *
 * @param address the member's host and port
 * @param isOlder whether it has joined before this node
 * @param settings the values by their keys
 */
public record Announcement(String address, boolean isOlder, Map<String, String> settings) {
    private static final String PREFIX = "setting:";

    static List<String> roles(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> PREFIX + setting.getKey() + "=" + setting.getValue())
                .toList();
    }

    @ApiStatus.Internal
    public static Announcement of(Member member, Member self) {
        var settings = new TreeMap<String, String>();
        for (var role : member.getRoles()) {
            if (role.startsWith(PREFIX)) {
                var parts = role.substring(PREFIX.length()).split("=", 2);
                settings.put(parts[0], parts[1]);
            }
        }
        return new Announcement(RosterSeat.nodeOf(member).address(), member.isOlderThan(self), settings);
    }
}
