//! Wrong: the guard is a temporary, so the lock is free between choosing a seat and taking it.
mod serve;
use std::{collections::BTreeMap, sync::Mutex};

fn main() {
    let wrong = serve::start();
    let seats = Mutex::new(BTreeMap::new());
    serve::serve(|_, guest| {
        let seat;
        if wrong {
            seat = seats.lock().unwrap().len();
            seats.lock().unwrap().insert(seat, guest.to_owned());
        } else {
            let mut seats = seats.lock().unwrap();
            seat = seats.len();
            seats.insert(seat, guest.to_owned());
        }
        format!("granted {seat}")
    });
}
