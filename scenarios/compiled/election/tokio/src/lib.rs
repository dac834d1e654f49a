use tokio::sync::mpsc::{unbounded_channel, UnboundedReceiver, UnboundedSender};
use tokio::time::{timeout, Duration};

const ASK: u32 = 0;
const VOTE: u32 = 1;

async fn elect(id: u32, mut inbox: UnboundedReceiver<(u32, u32, u8)>) {
    let mut term = schism::records().last().map_or(0, |record| record[0]);
    loop {
        let limit = Duration::from_millis(150 + u64::from(schism::random() % 150));
        let (kind, receivers) = match timeout(limit, inbox.recv()).await {
            Err(_) => { term += 1; (ASK, vec![id % 3 + 1, (id + 1) % 3 + 1]) }
            Ok(Some((from, ASK, its))) if its > term => { term = its; (VOTE, vec![from]) }
            Ok(Some((_, VOTE, its))) if its == term => { schism::observe(2, its.into(), id); continue }
            Ok(_) => continue,
        };
        // fix: schism::write(&[term], schism::REPLACE);
        schism::observe((kind == ASK).into(), term.into(), 0);
        receivers.into_iter().for_each(|to| schism::send(to, kind, &[term]));
    }
}

struct Node(schism::Tasks, UnboundedSender<(u32, u32, u8)>);

impl schism::Core for Node {
    const DECLARATION: &'static str = r#"{"messages": ["Ask", "Vote"], "timers": ["tokio"]}"#;

    fn start(id: u32, _nodes: u32) -> Node {
        let (sender, inbox) = unbounded_channel();
        Node(schism::Tasks::start(0, elect(id, inbox)), sender)
    }

    fn receive(&mut self, from: u32, kind: u32, message: &[u8]) {
        self.1.send((from, kind, message[0])).unwrap();
        self.0.run();
    }

    fn timeout(&mut self, _timer: u32) {
        self.0.run();
    }
}

schism::export!(Node);
