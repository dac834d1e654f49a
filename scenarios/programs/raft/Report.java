// Reports the state of a Raft server, as docs/your-raft.md describes. Copy `report`.
import java.util.List;
import java.util.StringJoiner;

public class Report {
    record Entry(int term, long command) {}

    static void report(String role, int term, int commitIndex, List<Entry> entries, int from) {
        var log = new StringJoiner(",");
        for (var e : entries.subList(from - 1, entries.size()))
            log.add("{\"term\":" + e.term() + ",\"command\":" + e.command() + "}");
        System.err.println("schism: {\"role\":\"" + role + "\",\"term\":" + term + ",\"commitIndex\":" + commitIndex
            + ",\"logFrom\":" + from + ",\"log\":[" + log + "]}");
    }

    // An empty log, two entries, another second entry, and no change of the log.
    public static void main(String[] args) {
        report("follower", 0, 0, List.of(), 1);
        report("follower", 1, 0, List.of(new Entry(1, 5), new Entry(1, 6)), 1);
        report("leader", 2, 1, List.of(new Entry(1, 5), new Entry(2, 7)), 2);
        report("leader", 2, 2, List.of(new Entry(1, 5), new Entry(2, 7)), 3);
    }
}
