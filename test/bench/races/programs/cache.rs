//! Wrong: eviction keeps the lock of the queue while it takes that of the entries.
mod serve;
use std::collections::{HashSet, VecDeque};
use std::sync::Mutex;

fn main() {
    let wrong = serve::start();
    let entries = Mutex::new(HashSet::new());
    let queue = Mutex::new(VecDeque::new());
    serve::serve(|verb, key| {
        if verb == "put" {
            let mut entries = entries.lock().unwrap();
            if entries.insert(key.to_owned()) {
                queue.lock().unwrap().push_back(key.to_owned());
            }
        } else if wrong {
            if let Some(oldest) = queue.lock().unwrap().pop_front() {
                entries.lock().unwrap().remove(&oldest);
            }
        } else {
            let mut entries = entries.lock().unwrap();
            if let Some(oldest) = queue.lock().unwrap().pop_front() {
                entries.remove(&oldest);
            }
        }
        "ok".into()
    });
}
