//! Wrong: it increments the counter atomically, but reads the result in a second step.
mod serve;
use std::sync::atomic::{AtomicU64, Ordering::SeqCst};

fn main() {
    let wrong = serve::start();
    let issued = AtomicU64::new(0);
    serve::serve(|_, _| {
        let before = issued.fetch_add(1, SeqCst);
        let ticket = if wrong { issued.load(SeqCst) } else { before + 1 };
        format!("granted {ticket}")
    });
}
