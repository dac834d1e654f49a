//! A node around the unchanged tikv/raft-rs: hands it events, and does what each Ready asks for.
mod register;
mod store;

use protobuf::Message as _;
use raft::{prelude::*, SnapshotStatus, StateRole};
use register::Register;
use std::collections::VecDeque;
use store::Store;

const ELECTION: u32 = 0;
const HEARTBEAT: u32 = 1;

struct Node {
    raw: RawNode<Store>,
    register: Register,
    applied: u64,
    threshold: u64,
    /// The index of the last change of members that was applied.
    changed_at: u64,
    leads: bool,
    last_write: u32,
    durable_write: u32,
    /// For which write a Ready waits, its number, and the messages that wait with it.
    waiting: VecDeque<(u32, u64, Vec<Message>)>,
}

schism::export!(Node);

impl schism::Core for Node {
    const DECLARATION: &'static str = r#"{
        "messages": ["Hup", "Beat", "Propose", "Append", "AppendResponse", "RequestVote",
            "RequestVoteResponse", "Snapshot", "Heartbeat", "HeartbeatResponse", "Unreachable",
            "SnapStatus", "CheckQuorum", "TransferLeader", "TimeoutNow", "ReadIndex",
            "ReadIndexResp", "RequestPreVote", "RequestPreVoteResponse"],
        "timers": ["election", "heartbeat"],
        "roles": ["follower", "candidate", "leader", "pre-candidate"],
        "options": {"members": 0, "snapshot_threshold": 1000, "pre_vote": false,
            "step_down": true, "await_snapshot": true}
    }"#;

    fn start(id: u32, nodes: u32) -> Node {
        let members = schism::option("members") as u32;
        let voters = 1..=if members == 0 { nodes } else { members.min(nodes) } as u64;
        let store = Store::load(snapshot(1, 1, (voters, []).into(), &Register::default()));
        let config = Config {
            id: id.into(),
            election_tick: 3,
            heartbeat_tick: 1,
            max_size_per_msg: 1024,
            pre_vote: schism::option("pre_vote") != 0.0,
            ..Config::default()
        };
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let mut node = Node {
            register: Register::decode(&store.snapshot.data),
            applied: store.base(),
            raw: RawNode::new(&config, store, &logger).unwrap(),
            threshold: schism::option("snapshot_threshold") as u64,
            changed_at: 0,
            leads: false,
            last_write: 0,
            durable_write: 0,
            waiting: VecDeque::new(),
        };
        node.settle();
        node
    }

    fn receive(&mut self, _from: u32, kind: u32, message: &[u8]) {
        if kind == MessageType::MsgTimeoutNow as u32 && self.awaits_snapshot() {
            return;
        }
        // The only error is an answer of somebody who is no member.
        let _ = self.raw.step(Message::parse_from_bytes(message).unwrap());
        self.settle();
    }

    /// All ticks of an election timeout come at once: one event for a search, not five.
    fn timeout(&mut self, timer: u32) {
        arm(timer);
        if self.awaits_snapshot() {
            return;
        }
        let raft = &self.raw.raft;
        let left = raft.randomized_election_timeout().saturating_sub(raft.election_elapsed);
        for _ in 0..if timer == HEARTBEAT { 1 } else { left.max(1) } {
            self.raw.tick();
        }
        self.settle();
    }

    fn persisted(&mut self, write: u32) {
        self.durable_write = write;
        self.settle();
    }

    fn request(&mut self, client: u32, sequence: u32, json: &str) {
        let node_in =
            |name| schism::field(json, name)?.trim_matches(['"', 'n'].as_slice()).parse().ok();
        let is_taken = match schism::field(json, "type") {
            _ if !self.leads => false,
            Some("\"change-membership\"") => self.change(node_in("add"), node_in("remove")),
            Some("\"transfer-leadership\"") => {
                self.raw.transfer_leader(node_in("to").unwrap_or(0));
                true
            }
            _ => self.raw.propose(vec![], register::command(client, sequence, json)).is_ok(),
        };
        if !is_taken {
            schism::redirect(client, sequence, self.raw.raft.leader_id as u32);
        }
        self.settle();
    }

    fn describe(_kind: u32, message: &[u8]) -> String {
        let m = Message::parse_from_bytes(message).unwrap();
        let index = m.index.max(m.get_snapshot().get_metadata().index);
        let entries = m.entries.len() as u64;
        [("term=", m.term), ("index=", index), ("+", entries), ("commit=", m.commit)]
            .iter()
            .filter(|(_, value)| *value > 0)
            .map(|(name, value)| format!("{name}{value} "))
            .chain(m.reject.then(|| "rejected".into()))
            .collect()
    }
}

impl Node {
    /// The library panics if it campaigns while the leader's snapshot is not yet durable.
    fn awaits_snapshot(&self) -> bool {
        let is_pending = self.raw.raft.raft_log.applied < self.raw.store().base();
        is_pending && schism::option("await_snapshot") != 0.0
    }

    fn change(&mut self, add: Option<u64>, remove: Option<u64>) -> bool {
        let mut change = ConfChange { node_id: add.or(remove).unwrap_or(0), ..Default::default() };
        if add.is_none() {
            change.change_type = ConfChangeType::RemoveNode;
        }
        self.raw.propose_conf_change(vec![], change).is_ok()
    }

    /// Ends every handler.
    fn settle(&mut self) {
        loop {
            if matches!(self.waiting.front(), Some((write, ..)) if *write <= self.durable_write) {
                let (_, number, messages) = self.waiting.pop_front().unwrap();
                self.raw.on_persist_ready(number);
                self.send(messages);
            } else if self.raw.has_ready() {
                self.handle_ready();
            } else {
                break;
            }
        }
        self.compact();
        let raft = &self.raw.raft;
        let leads = raft.state == StateRole::Leader;
        schism::observe(raft.state as u32, raft.term as u32, raft.leader_id as u32);
        if leads != self.leads {
            schism::cancel_timer(self.leads.into());
            arm(leads.into());
            self.leads = leads;
        }
        // The library has begun to count anew. One tick makes the next such beginning visible.
        if !leads && raft.election_elapsed == 0 {
            self.raw.tick();
            arm(ELECTION);
        }
    }

    fn handle_ready(&mut self) {
        let mut ready = self.raw.ready();
        let (messages, committed) = (ready.take_messages(), ready.take_committed_entries());
        let snapshot = (!ready.snapshot().is_empty()).then(|| ready.snapshot().clone());
        let mut applied = committed.last().map(|entry| entry.index);
        if let Some(snapshot) = &snapshot {
            self.register = Register::decode(&snapshot.data);
            applied = Some(snapshot.get_metadata().index);
        }
        if let Some(state) = ready.hs() {
            self.raw.mut_store().state = state.clone();
        }
        // A node must not forget that a change of members, which it has applied, is committed.
        if ready.must_sync() || committed.iter().any(is_change) {
            self.last_write = self.raw.mut_store().save(snapshot, ready.take_entries());
        }
        self.waiting.push_back((self.last_write, ready.number(), ready.take_persisted_messages()));
        self.raw.advance_append_async(ready);
        self.send(messages);
        committed.iter().for_each(|entry| self.apply(entry));
        self.applied = applied.unwrap_or(self.applied);
    }

    fn send(&mut self, messages: Vec<Message>) {
        for message in messages {
            let bytes = message.write_to_bytes().unwrap();
            schism::send(message.to as u32, message.msg_type as u32, &bytes);
            if message.has_snapshot() {
                self.raw.report_snapshot(message.to, SnapshotStatus::Finish);
            }
        }
    }

    fn apply(&mut self, entry: &Entry) {
        schism::decide(entry.index as u32, &[&entry.term.to_le_bytes(), &entry.data[..]].concat());
        if is_change(entry) {
            // The removal of the last voter is refused, by all nodes alike.
            let _ = self.raw.apply_conf_change(&ConfChange::parse_from_bytes(&entry.data).unwrap());
            self.changed_at = entry.index;
            // The library leaves it to its user to stop a leader that has removed itself.
            let raft = &mut self.raw.raft;
            let is_removed = raft.state == StateRole::Leader && !raft.promotable();
            if is_removed && schism::option("step_down") != 0.0 {
                raft.become_follower(raft.term, 0);
            }
        } else if !entry.data.is_empty() {
            self.register.execute(&entry.data, self.leads);
        }
    }

    fn compact(&mut self) {
        let (applied, base) = (self.applied, self.raw.store().base());
        // A snapshot of the leader counts as applied only when it is durable.
        if applied > self.raw.raft.raft_log.persisted {
            return;
        }
        self.raw.advance_apply_to(applied);
        // A new member refuses a snapshot that does not name it.
        if self.threshold > 0 && (applied >= base + self.threshold || self.changed_at > base) {
            let members = self.raw.raft.prs().conf().to_conf_state();
            let term = self.raw.store().term(applied).unwrap();
            self.raw.mut_store().compact(snapshot(applied, term, members, &self.register));
        }
    }
}

fn is_change(entry: &Entry) -> bool {
    entry.entry_type == EntryType::EntryConfChange
}

fn arm(timer: u32) {
    let (least_ms, most_ms) = if timer == HEARTBEAT { (50.0, 50.0) } else { (150.0, 300.0) };
    schism::set_timer(timer, least_ms, most_ms);
}

fn snapshot(index: u64, term: u64, members: ConfState, register: &Register) -> Snapshot {
    let mut snapshot = Snapshot { data: register.encode().into(), ..Snapshot::default() };
    let about = snapshot.mut_metadata();
    (about.index, about.term) = (index, term);
    about.set_conf_state(members);
    snapshot
}
