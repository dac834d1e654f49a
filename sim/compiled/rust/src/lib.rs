//! Version 1 of the interface between Schism and a module in Rust: implement [`Core`] and name the
//! type in [`export!`].
//!
//! Nodes and clients count from 1, and 0 means none. Messages, timers and roles count from 0, in
//! the order of their declaration.

#[doc(hidden)]
pub mod exports;
mod imports;
#[cfg(feature = "tokio")]
mod tasks;

pub use imports::*;
#[cfg(feature = "tokio")]
pub use tasks::Tasks;

/// One node. A panic in a handler is a violation.
pub trait Core: Sized {
    /// JSON, such as `{"messages": ["Ask", "Vote"], "timers": ["election"]}`.
    const DECLARATION: &'static str = "{}";

    /// Called when the node starts, and after each crash. [`records`] returns what survived.
    fn start(id: u32, nodes: u32) -> Self;
    fn receive(&mut self, from: u32, kind: u32, message: &[u8]);
    fn timeout(&mut self, _timer: u32) {}
    /// The write with this number is durable. Called for each write, in order.
    fn persisted(&mut self, _write: u32) {}
    /// A command as JSON. A retry has the same client and sequence.
    fn request(&mut self, _client: u32, _sequence: u32, _command: &str) {}

    /// A short description of a message, for the story.
    fn describe(_kind: u32, _message: &[u8]) -> String {
        String::new()
    }

    /// Everything that determines the node's behaviour. Equal digests mean equal states.
    fn digest(&self) -> Vec<u8> {
        Vec::new()
    }
}

/// The JSON of one field of a command.
pub fn field<'a>(command: &'a str, name: &str) -> Option<&'a str> {
    let (mut start, mut depth, mut quoted, mut escaped) = (1, 0, false, false);
    for (at, byte) in command.bytes().enumerate().skip(1) {
        match byte {
            _ if escaped => escaped = false,
            b'\\' => escaped = true,
            b'"' => quoted = !quoted,
            _ if quoted => {}
            b'[' | b'{' => depth += 1,
            b']' | b'}' if depth > 0 => depth -= 1,
            b',' | b'}' if depth == 0 => {
                let rest = command.get(start + 1..at)?.strip_prefix(name);
                if let Some(value) = rest.and_then(|rest| rest.strip_prefix("\":")) {
                    return Some(value);
                }
                start = at + 1;
            }
            _ => {}
        }
    }
    None
}
