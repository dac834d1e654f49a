//! The state machine: one register with get and put, which knows retries.

#[derive(Default)]
pub struct Register {
    /// JSON; empty at first.
    value: Vec<u8>,
    /// By client.
    last_put: [u32; 9],
}

fn number(bytes: &[u8]) -> u32 {
    u32::from_le_bytes(bytes[..4].try_into().unwrap())
}

/// Client, sequence, and the value of a put.
pub fn command(client: u32, sequence: u32, json: &str) -> Vec<u8> {
    let is_known = matches!(schism::field(json, "type"), Some("\"get\"" | "\"put\""));
    assert!(is_known && client <= 8, "this core serves get and put to 8 clients");
    let value = schism::field(json, "value").unwrap_or("");
    [&client.to_le_bytes(), &sequence.to_le_bytes(), value.as_bytes()].concat()
}

impl Register {
    pub fn execute(&mut self, command: &[u8], answers: bool) {
        let (client, sequence, value) = (number(command), number(&command[4..]), &command[8..]);
        if !value.is_empty() && (client == 0 || sequence > self.last_put[client as usize]) {
            self.last_put[client as usize] = sequence;
            value.clone_into(&mut self.value);
        }
        if answers {
            let is_read = value.is_empty() && !self.value.is_empty();
            let json = if is_read { std::str::from_utf8(&self.value).unwrap() } else { "null" };
            schism::answer(client, sequence, json);
        }
    }

    pub fn encode(&self) -> Vec<u8> {
        self.last_put.iter().flat_map(|n| n.to_le_bytes()).chain(self.value.clone()).collect()
    }

    pub fn decode(bytes: &[u8]) -> Register {
        let last_put: [u32; 9] = std::array::from_fn(|client| number(&bytes[4 * client..]));
        Register { last_put, value: bytes[4 * last_put.len()..].to_vec() }
    }
}
