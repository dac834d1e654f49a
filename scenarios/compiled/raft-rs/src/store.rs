//! What a user of raft-rs has to keep: the log and a snapshot, in memory and on the disk.
use protobuf::Message as _;
use raft::eraftpb::{Entry, HardState, Message, Snapshot};
use raft::{GetEntriesContext, RaftState, Result, Storage, StorageError};

#[derive(Default)]
pub struct Store {
    pub state: HardState,
    pub snapshot: Snapshot,
    /// Those behind the snapshot.
    entries: Vec<Entry>,
}

impl Store {
    /// What the disk holds, on top of the snapshot with which every node begins.
    pub fn load(snapshot: Snapshot) -> Store {
        let mut store = Store { snapshot, ..Store::default() };
        (store.state.term, store.state.commit) = (1, 1);
        for bytes in schism::records() {
            // A record begins with its size: one that a crash has torn is shorter.
            if bytes.len() < 4 || bytes[..4] != (bytes.len() as u32).to_le_bytes() {
                continue;
            }
            let record = Message::parse_from_bytes(&bytes[4..]).expect("a record is damaged");
            let state = &mut store.state;
            (state.term, state.vote, state.commit) = (record.term, record.to, record.commit);
            store.keep(record);
        }
        store
    }

    /// Writes the hard state and these; a snapshot replaces all. Returns the number of the write.
    pub fn save(&mut self, snapshot: Option<Snapshot>, entries: Vec<Entry>) -> u32 {
        let flags = if snapshot.is_some() { schism::REPLACE } else { 0 };
        // A message has a field for everything that a record needs.
        let HardState { term, vote: to, commit, .. } = self.state;
        let (snapshot, entries) = (snapshot.into(), entries.into());
        let record = Message { term, to, commit, snapshot, entries, ..Message::default() };
        let body = record.write_to_bytes().unwrap();
        self.keep(record);
        let bytes = [&(body.len() as u32 + 4).to_le_bytes()[..], &body].concat();
        schism::write(&bytes, flags | schism::BACKGROUND)
    }

    pub fn compact(&mut self, snapshot: Snapshot) {
        let rest = self.entries.split_off(self.offset(snapshot.get_metadata().index + 1));
        self.save(Some(snapshot), rest);
    }

    pub fn base(&self) -> u64 {
        self.snapshot.get_metadata().index
    }

    fn keep(&mut self, mut record: Message) {
        if record.has_snapshot() {
            self.snapshot = record.take_snapshot();
            self.entries.clear();
        }
        if let Some(first) = record.entries.first() {
            self.entries.truncate(self.offset(first.index));
        }
        self.entries.extend(record.entries.into_vec());
    }

    fn offset(&self, index: u64) -> usize {
        (index - self.base() - 1) as usize
    }
}

impl Storage for Store {
    fn initial_state(&self) -> Result<RaftState> {
        let members = self.snapshot.get_metadata().get_conf_state();
        Ok(RaftState::new(self.state.clone(), members.clone()))
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        max_size: impl Into<Option<u64>>,
        _context: GetEntriesContext,
    ) -> Result<Vec<Entry>> {
        if low <= self.base() {
            return Err(StorageError::Compacted.into());
        }
        let mut entries = self.entries[self.offset(low)..self.offset(high)].to_vec();
        raft::util::limit_size(&mut entries, max_size.into());
        Ok(entries)
    }

    fn term(&self, index: u64) -> Result<u64> {
        if index < self.base() {
            return Err(StorageError::Compacted.into());
        }
        if index == self.base() {
            return Ok(self.snapshot.get_metadata().term);
        }
        Ok(self.entries.get(self.offset(index)).ok_or(StorageError::Unavailable)?.term)
    }

    fn first_index(&self) -> Result<u64> {
        Ok(self.base() + 1)
    }

    fn last_index(&self) -> Result<u64> {
        Ok(self.base() + self.entries.len() as u64)
    }

    fn snapshot(&self, _request_index: u64, _to: u64) -> Result<Snapshot> {
        Ok(self.snapshot.clone())
    }
}
