//! Wrong: the writer tells the handler a record's position before it has written the record.
mod serve;
use std::{fs::File, io::Write, sync::mpsc, thread};

fn main() {
    let wrong = serve::start();
    let mut log = File::options().create(true).append(true).open("log").unwrap();
    let (queue, records) = mpsc::channel::<(String, mpsc::Sender<u64>)>();
    thread::spawn(move || {
        let mut position = log.metadata().unwrap().len();
        for (record, done) in records {
            if wrong {
                done.send(position).unwrap();
            }
            log.write_all(record.as_bytes()).unwrap();
            log.sync_data().unwrap();
            if !wrong {
                done.send(position).unwrap();
            }
            position += record.len() as u64;
        }
    });
    serve::serve(|_, record| {
        let (done, position) = mpsc::channel();
        queue.send((format!("{record}\n"), done)).unwrap();
        format!("granted {}", position.recv().unwrap())
    });
}
