use broadcast::{is, Node};
use serde_json::Value;
use std::sync::Arc;
use tokio::io::{self, AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::signal::unix::{signal, SignalKind};
use tokio::sync::{mpsc, Mutex};
use tokio::time::{interval, Duration};

/// What nodes commonly do beside their messages.
async fn habits() {
    let mut signals = signal(SignalKind::user_defined1()).unwrap();
    let mut shell = tokio::process::Command::new("sh");
    assert!(shell.args(["-c", "kill -USR1 $PPID"]).status().await.unwrap().success());
    signals.recv().await.unwrap();
    tokio::fs::write("node.log", "started").await.unwrap();
    assert_eq!(tokio::fs::read("node.log").await.unwrap(), b"started");
}

#[tokio::main(worker_threads = 4)]
async fn main() {
    if is("habits") {
        habits().await;
    }
    let node = Arc::new(Mutex::new(Node::default()));
    let (outbox, mut outgoing) = mpsc::unbounded_channel::<Vec<Value>>();
    tokio::spawn(async move {
        let mut stdout = io::stdout();
        while let Some(messages) = outgoing.recv().await {
            for message in messages {
                stdout.write_all(format!("{message}\n").as_bytes()).await.unwrap();
            }
            stdout.flush().await.unwrap();
        }
    });
    let mut lines = BufReader::new(io::stdin()).lines();
    let mut ticks = interval(Duration::from_millis(500));
    loop {
        tokio::select! {
            _ = tokio::signal::ctrl_c() => return,
            _ = ticks.tick() => outbox.send(node.lock().await.retries()).unwrap(),
            Ok(Some(line)) = lines.next_line() => {
                let (node, outbox) = (node.clone(), outbox.clone());
                let task = tokio::spawn(async move { outbox.send(node.lock().await.handle(&line)) });
                tokio::spawn(async move {
                    if task.await.is_err() {
                        std::process::exit(101);
                    }
                });
            }
        }
    }
}
