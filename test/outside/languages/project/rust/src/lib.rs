//! The state of a broadcast node. The argument selects a variant: no-retry, panic or habits.
use serde_json::{json, Value};
use std::collections::{HashMap, HashSet};

pub fn is(variant: &str) -> bool {
    std::env::args().any(|argument| argument == variant)
}

#[derive(Default)]
pub struct Node {
    id: String,
    peers: Vec<String>,
    seen: HashSet<u64>,
    last_id: u64,
    unconfirmed: HashMap<u64, Value>,
}

impl Node {
    /// Returns the messages to send.
    pub fn handle(&mut self, line: &str) -> Vec<Value> {
        log::info!("received {line}");
        let message: Value = serde_json::from_str(line).unwrap();
        let body = &message["body"];
        if let Some(id) = body["in_reply_to"].as_u64() {
            self.unconfirmed.remove(&id);
            return vec![];
        }
        let kind = body["type"].as_str().unwrap();
        let mut reply = json!({"type": format!("{kind}_ok"), "in_reply_to": body["msg_id"]});
        let mut out = vec![];
        self.seen.extend(body["message"].as_u64());
        match kind {
            "init" => {
                self.id = body["node_id"].as_str().unwrap().into();
                self.peers = serde_json::from_value(body["node_ids"].clone()).unwrap();
                self.peers.retain(|peer| *peer != self.id);
            }
            "broadcast" => out = self.forward(&body["message"]),
            "read" => reply["messages"] = self.read_values(),
            _ => {}
        }
        out.push(json!({"src": self.id, "dest": message["src"], "body": reply}));
        out
    }

    pub fn retries(&self) -> Vec<Value> {
        self.unconfirmed.values().filter(|_| !is("no-retry")).cloned().collect()
    }

    fn forward(&mut self, value: &Value) -> Vec<Value> {
        let mut out = vec![];
        for peer in &self.peers {
            self.last_id += 1;
            let body = json!({"type": "gossip", "msg_id": self.last_id, "message": value});
            let message = json!({"src": self.id, "dest": peer, "body": body});
            self.unconfirmed.insert(self.last_id, message.clone());
            out.push(message);
        }
        out
    }

    fn read_values(&self) -> Value {
        assert!(!is("panic"), "the values are gone");
        json!(self.seen)
    }
}
