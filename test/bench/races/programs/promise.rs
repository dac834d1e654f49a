//! Wrong: the waiter does not look for the result again after it has registered for a wake-up.
mod serve;
use std::sync::{mpsc, Arc, Mutex};
use std::thread::{self, Thread};

#[derive(Default)]
struct Promise {
    result: Mutex<Option<String>>,
    waiter: Mutex<Option<Thread>>,
}

fn main() {
    let wrong = serve::start();
    let (queue, jobs) = mpsc::sync_channel::<(String, Arc<Promise>)>(16);
    thread::spawn(move || {
        for (key, promise) in jobs {
            *promise.result.lock().unwrap() = Some(format!("page {key}"));
            if let Some(waiter) = promise.waiter.lock().unwrap().take() {
                waiter.unpark();
            }
        }
    });
    serve::serve(|_, key| {
        let promise = Arc::new(Promise::default());
        queue.send((key.to_owned(), promise.clone())).unwrap();
        loop {
            if let Some(result) = promise.result.lock().unwrap().take() {
                return result;
            }
            *promise.waiter.lock().unwrap() = Some(thread::current());
            if wrong || promise.result.lock().unwrap().is_none() {
                thread::park();
            }
        }
    });
}
