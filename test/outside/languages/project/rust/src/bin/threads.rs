use broadcast::{is, Node};
use rayon::prelude::*;
use std::io::{self, BufRead};
use std::sync::mpsc;
use std::time::{Duration, Instant};
use std::{fs, process::Command, thread};

enum Event {
    Line(String),
    Tick,
}

/// What nodes commonly do beside their messages.
fn habits() {
    env_logger::builder().filter_level(log::LevelFilter::Info).init();
    let cores = thread::available_parallelism().unwrap();
    log::info!("{} on {cores} cores drew {}", std::process::id(), rand::random::<u64>());
    assert_eq!((1..=1000u64).into_par_iter().sum::<u64>(), 500500);
    let path = std::env::temp_dir().join("node.log");
    fs::write(&path, "started").unwrap();
    fs::copy(&path, "node.log").unwrap();
    assert_eq!(fs::read_to_string(fs::canonicalize("node.log").unwrap()).unwrap(), "started");
    assert_eq!(Command::new("echo").arg("child").output().unwrap().stdout, b"child\n");
    let (_sender, receiver) = mpsc::channel::<()>();
    let (began, patience) = (Instant::now(), Duration::from_millis(5));
    assert!(receiver.recv_timeout(patience).is_err() && began.elapsed() >= patience);
}

fn main() {
    if is("habits") {
        habits();
    }
    let (lines, events) = mpsc::channel();
    let ticks = lines.clone();
    thread::spawn(move || {
        for line in io::stdin().lock().lines() {
            lines.send(Event::Line(line.unwrap())).unwrap();
        }
    });
    thread::spawn(move || loop {
        thread::sleep(Duration::from_millis(500));
        ticks.send(Event::Tick).unwrap();
    });
    let mut node = Node::default();
    for event in events {
        let messages = match event {
            Event::Line(line) => node.handle(&line),
            Event::Tick => node.retries(),
        };
        messages.iter().for_each(|message| println!("{message}"));
    }
}
