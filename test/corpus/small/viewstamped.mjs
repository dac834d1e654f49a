/**
 * Viewstamped Replication. A replica stores only its view, and after a restart gets its log from
 * the primary.
 */

export default function createNode({ id, nodes, peers, send, disk }) {
  const quorum = Math.floor(nodes.length / 2) + 1;
  const saved = disk.read();
  const nonce = Math.random();
  const acks = new Map();
  const changes = new Map();
  const answers = new Map();
  let view = saved?.view ?? 0;
  let status = saved ? 'recovering' : 'normal';
  let normalView = 0;
  let log = [];
  let commit = 0;
  let timer;
  const primary = (number) => nodes[number % nodes.length];
  const all = (m) => peers.forEach((to) => send(to, m));
  const leads = () => status === 'normal' && primary(view) === id;
  const store = () => disk.writeSync({ view });

  function watch() {
    clearTimeout(timer);
    timer = setTimeout(
      () => (leads() || status === 'recovering' ? watch() : change(view + 1)),
      500,
    );
  }

  function change(next) {
    view = next;
    status = 'view-change';
    store();
    changes.clear();
    watch();
    announce();
  }

  function announce() {
    const m = { type: 'DoViewChange', view, normalView, log, commit };
    all(m);
    receive(id, m);
  }
  const prepare = () => all({ type: 'Prepare', view, log, commit });

  function receive(from, m) {
    if (status === 'recovering') {
      if (
        m.type !== 'RecoveryResponse' ||
        m.nonce !== nonce ||
        m.view < (answers.get(from)?.view ?? 0)
      )
        return;
      answers.set(from, m);
      const latest = Math.max(view, ...[...answers.values()].map((one) => one.view));
      const best = answers.get(primary(latest));
      if (answers.size < quorum || best?.view !== latest || !best.log) return;
      ({ view, log, commit } = best);
      normalView = view;
      status = 'normal';
      store();
      return watch();
    }
    if (m.type === 'Recovery') {
      if (status === 'normal' && m.view > view) return change(m.view);
      if (status === 'normal')
        send(from, {
          type: 'RecoveryResponse',
          nonce: m.nonce,
          view,
          log: leads() ? log : null,
          commit,
        });
      return;
    }
    if (m.type === 'RecoveryResponse' || m.view < view) return;
    if (m.type === 'DoViewChange') {
      if (m.view > view) change(m.view);
      if (status === 'normal' || primary(view) !== id || changes.set(from, m).size < quorum) return;
      const got = [...changes.values()];
      log = [
        ...got.toSorted((a, b) => b.normalView - a.normalView || b.log.length - a.log.length)[0]
          .log,
      ];
      commit = Math.max(commit, ...got.map((one) => one.commit));
      status = 'normal';
      normalView = view;
      acks.clear();
      prepare();
    } else if (m.type === 'Prepare') {
      if (m.view > view || status !== 'normal') {
        view = normalView = m.view;
        status = 'normal';
        log = m.log;
        store();
      }
      if (m.log.length > log.length) log = m.log;
      commit = Math.max(commit, m.commit);
      watch();
      send(from, { type: 'PrepareOk', view, op: log.length });
    } else if (m.type === 'PrepareOk' && leads() && m.view === view) {
      acks.set(from, Math.max(m.op, acks.get(from) ?? 0));
      commit = Math.max(
        commit,
        [log.length, ...acks.values()].sort((a, b) => b - a)[quorum - 1] ?? 0,
      );
    }
  }
  if (!saved) store();
  watch();
  setInterval(() => {
    if (leads()) prepare();
    else if (status === 'recovering') all({ type: 'Recovery', nonce, view });
    else if (status === 'view-change') announce();
  }, 100);
  return {
    receive,
    submit(command) {
      if (!leads()) return false;
      log.push(JSON.stringify(command));
      prepare();
    },
    observe: () => ({
      decisions: log.slice(0, commit),
      view,
      quorum,
      role: leads() ? 'primary' : 'backup',
      recovering: status === 'recovering',
    }),
  };
}
