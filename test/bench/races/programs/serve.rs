//! A line server with a thread for each connection. Arguments: wrong|right host port folder.
use std::io::{BufRead, BufReader, Write};
use std::{env, net::TcpListener, thread};

fn arg(n: usize) -> String {
    env::args().nth(n).unwrap()
}

/// Enters the data folder, and returns whether this is the wrong version.
pub fn start() -> bool {
    env::set_current_dir(arg(4)).unwrap();
    arg(1) == "wrong"
}

pub fn serve(handle: impl Fn(&str, &str) -> String + Sync) {
    let listener = TcpListener::bind(format!("{}:{}", arg(2), arg(3))).unwrap();
    println!("listening");
    let handle = &handle;
    thread::scope(|scope| {
        for stream in listener.incoming().flatten() {
            scope.spawn(move || {
                for line in BufReader::new(&stream).lines().map_while(Result::ok) {
                    let (verb, key) = line.split_once(' ').unwrap_or((&line, ""));
                    let _ = (&stream).write_all((handle(verb, key) + "\n").as_bytes());
                }
            });
        }
    });
}
