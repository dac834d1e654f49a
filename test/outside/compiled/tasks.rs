//! Asserts that tasks of tokio wake when they should, and then panics with "all done".
use std::time::Duration;
use tokio::{sync::mpsc, task, time};

async fn check() {
    let begun = time::Instant::now();
    let expect_ms = |ms| assert!((ms..=ms + 2).contains(&begun.elapsed().as_millis()), "not {ms}");

    // However long a chain of tasks is, and of whichever kind, it takes no time.
    let (first, mut last) = mpsc::channel::<u32>(1);
    for i in 0..500 {
        let (sender, next) = mpsc::channel(1);
        let pass_on = async move {
            task::yield_now().await;
            sender.send(last.recv().await.unwrap() + 1).await.unwrap();
        };
        drop(if i % 3 == 0 { task::spawn(pass_on) } else { task::spawn_local(pass_on) });
        last = next;
    }
    first.send(0).await.unwrap();
    assert_eq!(last.recv().await, Some(500));
    assert_eq!(begun.elapsed(), Duration::ZERO);

    let sleeper = task::spawn(time::sleep(Duration::from_millis(700)));
    let mut interval = time::interval(Duration::from_millis(30));
    for tick in 0..10 {
        interval.tick().await;
        expect_ms(30 * tick);
    }
    sleeper.await.unwrap();
    expect_ms(700);

    let json = r#"{"ab":"\",\\","c":[{"a":1},2],"a":"}"}"#;
    let fields = ["a", "c", "b"].map(|name| schism::field(json, name));
    assert_eq!(fields, [Some(r#""}""#), Some(r#"[{"a":1},2]"#), None]);
    panic!("all done");
}

struct Node(schism::Tasks);

impl schism::Core for Node {
    fn start(_id: u32, _nodes: u32) -> Node {
        Node(schism::Tasks::start(0, check()))
    }

    fn receive(&mut self, _from: u32, _kind: u32, _message: &[u8]) {}

    fn timeout(&mut self, _timer: u32) {
        self.0.run()
    }
}

schism::export!(Node);
