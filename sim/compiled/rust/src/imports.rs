//! The simulator functions that a module can call.

pub(crate) mod raw {
    #[link(wasm_import_module = "schism")]
    extern "C" {
        pub fn input(to: *mut u8, room: usize) -> usize;
        pub fn output(bytes: *const u8, size: usize);
        pub fn option(name: *const u8, size: usize) -> f64;
        pub fn now() -> f64;
        pub fn draw() -> u32;
        #[cfg(feature = "tokio")]
        pub fn slept() -> f64;
        pub fn send_message(to: u32, kind: u32, bytes: *const u8, size: usize);
        pub fn set_timer(timer: u32, least_ms: f64, most_ms: f64);
        pub fn cancel_timer(timer: u32);
        pub fn write_record(bytes: *const u8, size: usize, flags: u32) -> u32;
        pub fn read_record(index: u32, to: *mut u8, room: usize) -> i32;
        pub fn answer(client: u32, sequence: u32, json: *const u8, size: usize);
        pub fn redirect(client: u32, sequence: u32, leader: u32);
        pub fn observe(role: u32, epoch: u32, leader: u32);
        pub fn observe_log(snapshot_index: u32, snapshot_term: u32, last: u32, commit: u32);
        pub fn observe_entry(index: u32, term: u32, bytes: *const u8, size: usize);
        pub fn decide(position: u32, bytes: *const u8, size: usize);
        pub fn fail(text: *const u8, size: usize) -> !;
    }
}

/// A flag of [`write`]: the record replaces all earlier ones, atomically.
pub const REPLACE: u32 = 1;
/// A flag of [`write`]: later messages and answers do not wait until the record is durable.
pub const BACKGROUND: u32 = 2;

pub fn send(to: u32, kind: u32, message: &[u8]) {
    unsafe { raw::send_message(to, kind, message.as_ptr(), message.len()) }
}

/// Starts or restarts a timer. It fires once, after a random duration in this range.
pub fn set_timer(timer: u32, least_ms: f64, most_ms: f64) {
    unsafe { raw::set_timer(timer, least_ms, most_ms) }
}

pub fn cancel_timer(timer: u32) {
    unsafe { raw::cancel_timer(timer) }
}

/// The node's monotonic clock, in milliseconds.
pub fn now() -> f64 {
    unsafe { raw::now() }
}

pub fn random() -> u32 {
    unsafe { raw::draw() }
}

/// A declared option as the scenario sets it; true is 1.
pub fn option(name: &str) -> f64 {
    unsafe { raw::option(name.as_ptr(), name.len()) }
}

/// Appends a record to the disk. Returns the write's number, from 1 after each start.
pub fn write(record: &[u8], flags: u32) -> u32 {
    unsafe { raw::write_record(record.as_ptr(), record.len(), flags) }
}

/// What the disk held at the start, the oldest record first.
pub fn records() -> impl Iterator<Item = Vec<u8>> {
    (0..).map_while(|index| {
        let size = unsafe { raw::read_record(index, std::ptr::null_mut(), 0) };
        let mut record = vec![0; usize::try_from(size).ok()?];
        unsafe { raw::read_record(index, record.as_mut_ptr(), record.len()) };
        Some(record)
    })
}

pub fn answer(client: u32, sequence: u32, json: &str) {
    unsafe { raw::answer(client, sequence, json.as_ptr(), json.len()) }
}

/// Rejects this attempt, which must never take effect. The client retries at `leader`.
pub fn redirect(client: u32, sequence: u32, leader: u32) {
    unsafe { raw::redirect(client, sequence, leader) }
}

/// Reports the node's role. At most one node per epoch may name itself as leader.
pub fn observe(role: u32, epoch: u32, leader: u32) {
    unsafe { raw::observe(role, epoch, leader) }
}

/// For the five invariants of Raft, with the term as the epoch of [`observe`]. The log follows a
/// snapshot (0, 0: none) and ends at `last_index`. Call it when any of these has changed.
pub fn observe_log(snapshot_index: u32, snapshot_term: u32, last_index: u32, commit_index: u32) {
    unsafe { raw::observe_log(snapshot_index, snapshot_term, last_index, commit_index) }
}

/// Follows [`observe_log`] for each entry that is new or replaced, in order; after a start, for all.
pub fn observe_entry(index: u32, term: u32, command: &[u8]) {
    unsafe { raw::observe_entry(index, term, command.as_ptr(), command.len()) }
}

/// No node may ever decide another value at this position, which counts from 1.
pub fn decide(position: u32, value: &[u8]) {
    unsafe { raw::decide(position, value.as_ptr(), value.len()) }
}
