// Reports the state of a Raft server, as docs/your-raft.md describes. Copy `report`.
struct Entry { term: u64, command: u64 }

fn report(role: &str, term: u64, commit_index: usize, entries: &[Entry], from: usize) {
    let json = |e: &Entry| format!(r#"{{"term":{},"command":{}}}"#, e.term, e.command);
    let log = entries[from - 1..].iter().map(json).collect::<Vec<_>>().join(",");
    eprintln!(r#"schism: {{"role":"{role}","term":{term},"commitIndex":{commit_index},"logFrom":{from},"log":[{log}]}}"#);
}

// An empty log, two entries, another second entry, and no change of the log.
fn main() {
    let e = |term, command| Entry { term, command };
    report("follower", 0, 0, &[], 1);
    report("follower", 1, 0, &[e(1, 5), e(1, 6)], 1);
    report("leader", 2, 1, &[e(1, 5), e(2, 7)], 2);
    report("leader", 2, 2, &[e(1, 5), e(2, 7)], 3);
}
