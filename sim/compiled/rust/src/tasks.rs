//! Runs the tasks of an unmodified tokio from a handler until all of them wait.
//!
//! A runtime with nothing to do sleeps until its next timer. In the simulator that sleep returns
//! at once and records its length, so that a simulator timer can replace it.
use crate::imports::raw;
use std::future::Future;
use std::pin::Pin;
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, Wake, Waker};
use std::time::Duration;
use tokio::runtime::{Builder, Runtime};
use tokio::task::LocalSet;

pub struct Tasks {
    runtime: Runtime,
    local: LocalSet,
    watch: Arc<Watch>,
    timer: u32,
}

impl Tasks {
    /// Runs `main` until all tasks wait. All timers of tokio share the declared timer `timer`.
    pub fn start(timer: u32, main: impl Future<Output = ()> + 'static) -> Tasks {
        let watch = Arc::new(Watch::default());
        let (before, after) = (watch.clone(), watch.clone());
        let runtime = Builder::new_current_thread()
            .enable_time()
            .on_thread_park(move || before.park())
            .on_thread_unpark(move || after.unpark())
            .build()
            .expect("a runtime without I/O can be built");
        // Without any timer the runtime would wait for another thread.
        runtime.spawn(async {
            loop {
                tokio::time::sleep(Duration::from_secs(3600)).await
            }
        });
        let local = LocalSet::new();
        local.spawn_local(main);
        let tasks = Tasks { runtime, local, watch, timer };
        tasks.run();
        tasks
    }

    /// Runs until all tasks wait. Call it at the end of each handler, and when the timer fires.
    pub fn run(&self) {
        let local = Box::pin(self.local.run_until(std::future::pending::<()>()));
        let idle_ms = self.runtime.block_on(UntilIdle { local, watch: self.watch.clone() });
        crate::set_timer(self.timer, idle_ms, idle_ms);
    }
}

#[derive(Default)]
struct Watch(Mutex<Seen>);

#[derive(Default)]
struct Seen {
    main: Option<Waker>,
    /// A local task is ready, which does not keep the runtime from sleeping.
    is_woken: bool,
    slept_ms: f64,
    idle_ms: Option<f64>,
}

impl Watch {
    fn park(&self) {
        self.0.lock().unwrap().slept_ms = unsafe { raw::slept() };
    }

    fn unpark(&self) {
        let mut seen = self.0.lock().unwrap();
        let slept_ms = unsafe { raw::slept() } - seen.slept_ms;
        if slept_ms > 0.0 && !seen.is_woken {
            seen.idle_ms = Some(slept_ms);
            seen.main.iter().for_each(Waker::wake_by_ref);
        }
    }
}

impl Wake for Watch {
    fn wake(self: Arc<Self>) {
        let mut seen = self.0.lock().unwrap();
        seen.is_woken = true;
        seen.main.iter().for_each(Waker::wake_by_ref);
    }
}

/// Drives the local tasks; ready with the time for which the runtime wants to sleep.
struct UntilIdle<F> {
    local: Pin<Box<F>>,
    watch: Arc<Watch>,
}

impl<F: Future> Future for UntilIdle<F> {
    type Output = f64;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context) -> Poll<f64> {
        let fresh = Seen { main: Some(context.waker().clone()), ..Seen::default() };
        let seen = std::mem::replace(&mut *self.watch.0.lock().unwrap(), fresh);
        if let Some(idle_ms) = seen.idle_ms {
            return Poll::Ready(idle_ms);
        }
        let waker = Waker::from(self.watch.clone());
        let _ = self.local.as_mut().poll(&mut Context::from_waker(&waker));
        Poll::Pending
    }
}
