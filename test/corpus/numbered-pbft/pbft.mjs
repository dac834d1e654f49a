// Practical Byzantine Fault Tolerance, after Castro and Liskov (OSDI 1999).
//
// Replicas are numbered 0..n-1, with n = 3f+1. Every message names its author in `replica`
// and is signed, so it does not matter who delivers it. A request is a string; null is the
// no-op. Authenticating clients is left to the application.
import { createHash } from 'node:crypto';

const digestOf = (value) => createHash('sha256').update(JSON.stringify(value)).digest('hex');
const isCount = (value) => Number.isSafeInteger(value) && value >= 0;
const authors = (messages) => new Set(messages.map((m) => m.replica)).size;

export class Pbft {
  // send(to, message), sign(body), verify(replica, body, signature),
  // storage.load(), storage.save(state)
  constructor({ id, n, send, sign, verify, storage, period = 2, window = 4, tickMs = 200 }) {
    Object.assign(this, { id, n, send, sign, verify, storage, period, window, tickMs });
    this.f = Math.floor((n - 1) / 3);
    this.quorum = Math.ceil((n + this.f + 1) / 2);
    this.state = storage.load() ?? {
      view: 0, // the latest view entered or requested
      active: true, // false from our view-change until the new-view
      newView: null, // the message that began the last view that we entered
      stable: { sequence: 0, digest: null, proof: [] }, // its sequence is the low watermark
      slots: [], // the agreements between the watermarks
      decided: {}, // sequence -> request
      executed: 0, // everything up to here is decided
    };
    this.requests = new Map(); // digest -> request, for all that we have seen
    this.pending = new Set(); // requests that wait for a decision
    this.checkpoints = []; // checkpoint messages between the watermarks
    this.viewChanges = new Map(); // replica -> its latest view-change
    this.ticks = 0; // since the last progress
    this.patience = 1; // ticks that we sit out before we give up a view
    for (const { prePrepare: p } of this.state.slots) if (p) this.requests.set(p.digest, p.request);
  }

  start() {
    this.timer = setInterval(() => this.tick(), this.tickMs);
  }
  stop() {
    clearInterval(this.timer);
  }
  primaryOf(view) {
    return view % this.n;
  }
  get isPrimary() {
    return this.state.active && this.primaryOf(this.state.view) === this.id;
  }

  submit(request) {
    const message = this.signed({ type: 'request', request });
    this.broadcast(message);
    this.onRequest(message);
  }

  receive(message) {
    if (!this.isSigned(message, message?.type) || message.replica === this.id) return;
    switch (message.type) {
      case 'request':
        return this.onRequest(message);
      case 'pre-prepare':
        return this.onPrePrepare(message);
      case 'prepare':
        return this.onPrepare(message);
      case 'commit':
        return this.onCommit(message);
      case 'checkpoint':
        return this.onCheckpoint(message);
      case 'view-change':
        return this.onViewChange(message);
      case 'new-view':
        return this.onNewView(message);
      case 'status':
        return this.onStatus(message);
      case 'state':
        return this.onState(message);
    }
  }

  // ---- Helpers. What a message commits us to is saved before the message is sent.

  save() {
    this.storage.save(this.state);
  }

  signed(fields) {
    const body = { ...fields, replica: this.id };
    return { ...body, signature: this.sign(body) };
  }

  broadcast(message) {
    for (let to = 0; to < this.n; to++) if (to !== this.id) this.send(to, message);
  }

  inWindow(sequence) {
    const low = this.state.stable.sequence;
    return isCount(sequence) && sequence > low && sequence <= low + this.window;
  }

  slot(sequence) {
    let slot = this.state.slots.find((s) => s.sequence === sequence);
    if (!slot)
      this.state.slots.push(
        (slot = { sequence, prePrepare: null, prepares: [], commits: [], prepared: null }),
      );
    return slot;
  }

  history(upTo) {
    return Array.from({ length: upTo }, (_, i) => this.state.decided[i + 1]);
  }

  // ---- Validation. Any field of a message may hold anything.

  isSigned(message, type) {
    if (!message || message.type !== type || !isCount(message.replica) || message.replica >= this.n)
      return false;
    const { signature, ...body } = message;
    return this.verify(message.replica, body, signature);
  }

  isProposal(m) {
    if (!this.isSigned(m, 'pre-prepare') || !isCount(m.view) || !isCount(m.sequence)) return false;
    if (m.request !== null && typeof m.request !== 'string') return false;
    return m.digest === digestOf(m.request);
  }

  isPrePrepare(m) {
    return this.isProposal(m) && m.replica === this.primaryOf(m.view);
  }

  supports(prepare, { view, sequence, digest }) {
    if (prepare.replica === this.primaryOf(view)) return false;
    return prepare.view === view && prepare.sequence === sequence && prepare.digest === digest;
  }

  isCertificate(c) {
    if (!this.isPrePrepare(c?.prePrepare) || !Array.isArray(c.prepares)) return false;
    if (!c.prepares.every((p) => this.isSigned(p, 'prepare') && this.supports(p, c.prePrepare)))
      return false;
    return authors(c.prepares) >= this.quorum - 1;
  }

  isStable(s) {
    if (!isCount(s?.sequence) || !Array.isArray(s.proof)) return false;
    if (s.sequence === 0) return true;
    const agrees = (c) =>
      this.isSigned(c, 'checkpoint') && c.sequence === s.sequence && c.digest === s.digest;
    return s.proof.every(agrees) && authors(s.proof) >= this.quorum;
  }

  isViewChange(m) {
    if (!this.isSigned(m, 'view-change') || !isCount(m.view)) return false;
    if (!this.isStable(m.stable) || !Array.isArray(m.prepared)) return false;
    const low = m.stable.sequence;
    return m.prepared.every((certificate) => {
      const p = certificate?.prePrepare;
      if (!isCount(p?.view) || !isCount(p.sequence)) return false;
      if (p.view >= m.view || p.sequence <= low || p.sequence > low + this.window) return false;
      return this.isCertificate(certificate);
    });
  }

  // A quorum asked for the view, and the pre-prepares are those that follow from what it reported.
  provesNewView({ view, viewChanges, prePrepares }) {
    if (!viewChanges.every((v) => this.isViewChange(v) && v.view === view)) return false;
    if (authors(viewChanges) < this.quorum) return false;
    const plan = this.plan(viewChanges);
    if (plan.length !== prePrepares.length) return false;
    return plan.every(
      ({ sequence, request }, i) =>
        prePrepares[i].sequence === sequence && prePrepares[i].request === request,
    );
  }

  // ---- The normal case

  onRequest({ request }) {
    if (typeof request !== 'string' || Object.values(this.state.decided).includes(request)) return;
    this.requests.set(digestOf(request), request);
    this.pending.add(request);
    this.propose();
  }

  prePrepareFor(sequence, request) {
    return this.signed({
      type: 'pre-prepare',
      view: this.state.view,
      sequence,
      digest: digestOf(request),
      request,
    });
  }

  propose() {
    if (!this.isPrimary) return;
    for (const request of this.pending) {
      const used = this.state.slots.filter((s) => s.prePrepare);
      if (used.some((s) => s.prePrepare.request === request)) continue;
      const sequence = Math.max(this.state.stable.sequence, ...used.map((s) => s.sequence)) + 1;
      if (!this.inWindow(sequence)) return;
      const message = this.prePrepareFor(sequence, request);
      this.slot(sequence).prePrepare = message;
      this.save();
      this.broadcast(message);
    }
  }

  onPrePrepare(message) {
    if (this.state.active && message.view === this.state.view && this.isPrePrepare(message))
      this.accept([message]);
  }

  // We take one pre-prepare for each sequence number in a view. Those of a new-view reach the
  // disk together with the view, so that a restart leaves none of their numbers free.
  accept(prePrepares) {
    const fresh = prePrepares.filter(
      (p) => this.inWindow(p.sequence) && !this.slot(p.sequence).prePrepare,
    );
    const prepares = [];
    for (const prePrepare of fresh) {
      const { view, sequence, digest, request } = prePrepare;
      this.slot(sequence).prePrepare = prePrepare;
      this.requests.set(digest, request);
      if (!this.isPrimary) prepares.push(this.signed({ type: 'prepare', view, sequence, digest }));
    }
    for (const prepare of prepares) this.slot(prepare.sequence).prepares.push(prepare);
    this.save();
    for (const prepare of prepares) this.broadcast(prepare);
    for (const slot of fresh.map((p) => this.slot(p.sequence))) this.advance(slot);
  }

  onPrepare(message) {
    if (message.view !== this.state.view || !this.inWindow(message.sequence)) return;
    const slot = this.slot(message.sequence);
    if (slot.prepares.some((p) => p.replica === message.replica)) return;
    slot.prepares.push(message);
    this.advance(slot);
  }

  onCommit(message) {
    if (message.view !== this.state.view || !this.inWindow(message.sequence)) return;
    const slot = this.slot(message.sequence);
    if (slot.commits.some((c) => c.replica === message.replica)) return;
    slot.commits.push(message);
    this.advance(slot);
  }

  // Takes a slot from pre-prepared to prepared, and from there to decided.
  advance(slot) {
    const { prePrepare } = slot;
    if (!prePrepare) return;
    const { view, sequence, digest } = prePrepare;
    if (slot.prepared?.prePrepare.view !== view) {
      const prepares = slot.prepares.filter((p) => this.supports(p, prePrepare));
      if (prepares.length < this.quorum - 1) return;
      slot.prepared = { prePrepare, prepares };
      this.save();
      this.broadcast(this.signed({ type: 'commit', view, sequence, digest }));
    }
    // Ours and those of the others.
    const commits = 1 + slot.commits.filter((c) => c.digest === digest).length;
    if (commits >= this.quorum) this.decide(sequence, digest);
  }

  decide(sequence, digest) {
    if (sequence in this.state.decided) return;
    this.state.decided[sequence] = this.requests.get(digest) ?? null;
    this.execute();
  }

  execute() {
    const { state } = this;
    const before = state.executed;
    while (state.executed + 1 in state.decided) state.executed++;
    for (const request of Object.values(state.decided)) this.pending.delete(request);
    this.save();
    if (state.executed === before) return;
    if (state.active) Object.assign(this, { ticks: 0, patience: 1 });
    const checkpoint = this.ownCheckpoint();
    if (checkpoint.sequence <= before) return;
    this.broadcast(checkpoint);
    this.onCheckpoint(checkpoint);
  }

  // ---- Checkpoints. The state of the service is the list of executed requests.

  ownCheckpoint() {
    const sequence = this.state.executed - (this.state.executed % this.period);
    return this.signed({ type: 'checkpoint', sequence, digest: digestOf(this.history(sequence)) });
  }

  onCheckpoint(message) {
    const { sequence, digest, replica } = message;
    if (!this.inWindow(sequence)) return;
    if (this.checkpoints.some((c) => c.sequence === sequence && c.replica === replica)) return;
    this.checkpoints.push(message);
    const proof = this.checkpoints.filter((c) => c.sequence === sequence && c.digest === digest);
    if (proof.length < this.quorum) return;
    this.stabilize({ sequence, digest, proof });
    this.save();
    this.propose();
  }

  // Moves the watermarks. If that leaves us behind, our next status fetches the state.
  stabilize(stable) {
    if (stable.sequence <= this.state.stable.sequence) return;
    this.state.stable = stable;
    this.state.slots = this.state.slots.filter((s) => s.sequence > stable.sequence);
    this.checkpoints = this.checkpoints.filter((c) => c.sequence > stable.sequence);
  }

  onState({ stable, history }) {
    if (!this.isStable(stable) || !Array.isArray(history) || history.length !== stable.sequence)
      return;
    if (!history.every((request) => request === null || typeof request === 'string')) return;
    if (digestOf(history) !== stable.digest) return;
    if (stable.sequence <= Math.min(this.state.executed, this.state.stable.sequence)) return;
    history.forEach((request, i) => (this.state.decided[i + 1] ??= request));
    this.stabilize(stable);
    this.execute();
    this.propose();
  }

  // ---- View changes

  leaveFor(view) {
    Object.assign(this.state, { view, active: false });
    for (const slot of this.state.slots)
      Object.assign(slot, { prePrepare: null, prepares: [], commits: [] });
    this.ticks = 0;
  }

  requestView(view) {
    this.leaveFor(view);
    this.patience *= 2;
    this.save();
    this.announceViewChange();
  }

  announceViewChange() {
    const { view, stable, slots } = this.state;
    const message = this.signed({
      type: 'view-change',
      view,
      stable,
      prepared: slots.flatMap((s) => s.prepared ?? []),
    });
    this.viewChanges.set(this.id, message);
    this.broadcast(message);
    this.tryNewView();
  }

  onViewChange(message) {
    if (
      !this.isViewChange(message) ||
      message.view <= (this.viewChanges.get(message.replica)?.view ?? 0)
    )
      return;
    this.viewChanges.set(message.replica, message);
    // Of f+1 replicas that are ahead, one is correct, so we follow them.
    const ahead = [...this.viewChanges.values()]
      .map((v) => v.view)
      .filter((view) => view > this.state.view);
    if (ahead.length > this.f) this.requestView(Math.min(...ahead));
    else this.tryNewView();
  }

  latestStable(viewChanges) {
    return viewChanges
      .map((v) => v.stable)
      .reduce((a, b) => (b.sequence > a.sequence ? b : a), { sequence: 0 });
  }

  // For each number after the latest checkpoint: the request prepared in the highest view, or
  // a no-op.
  plan(viewChanges) {
    const low = this.latestStable(viewChanges).sequence;
    const best = new Map();
    for (const { prePrepare: p } of viewChanges.flatMap((v) => v.prepared)) {
      if (p.view > (best.get(p.sequence)?.view ?? -1)) best.set(p.sequence, p);
    }
    const length = Math.max(low, ...best.keys()) - low;
    return Array.from({ length }, (_, i) => ({
      sequence: low + 1 + i,
      request: best.get(low + 1 + i)?.request ?? null,
    }));
  }

  tryNewView() {
    const { view, active } = this.state;
    if (active || this.primaryOf(view) !== this.id) return;
    const viewChanges = [...this.viewChanges.values()].filter((v) => v.view === view);
    if (viewChanges.length < this.quorum) return;
    const prePrepares = this.plan(viewChanges).map(({ sequence, request }) =>
      this.prePrepareFor(sequence, request),
    );
    const message = this.signed({ type: 'new-view', view, viewChanges, prePrepares });
    this.enter(message);
    this.broadcast(message);
    this.propose();
  }

  onNewView(message) {
    const { view, replica, viewChanges, prePrepares } = message;
    if (!isCount(view) || view < this.state.view || (view === this.state.view && this.state.active))
      return;
    if (replica !== this.primaryOf(view)) return;
    if (!Array.isArray(viewChanges) || !Array.isArray(prePrepares)) return;
    if (!viewChanges.every((v) => this.isStable(v?.stable))) return;
    if (!prePrepares.every((p) => this.isProposal(p) && p.view === view && p.replica === replica))
      return;
    if (!this.provesNewView(message)) return;
    this.enter(message);
  }

  enter(newView) {
    if (newView.view > this.state.view) this.leaveFor(newView.view);
    Object.assign(this.state, { active: true, newView });
    this.ticks = 0;
    this.stabilize(this.latestStable(newView.viewChanges));
    this.accept(newView.prePrepares);
  }

  // ---- Timeouts and lost messages

  tick() {
    const { view, active, executed, stable, slots } = this.state;
    const unfinished = executed < stable.sequence || slots.some((s) => s.sequence > executed);
    if (active && !unfinished && this.pending.size === 0) return;
    // A replica that asks for a view alone does not run further ahead.
    const asking = [...this.viewChanges.values()].filter((v) => v.view >= view).length;
    const waits = active
      ? this.pending.size > 0 || slots.some((s) => s.prePrepare && s.sequence > executed)
      : asking >= this.quorum;
    if (waits && ++this.ticks > this.patience) return this.requestView(view + 1);
    this.broadcast(this.signed({ type: 'status', view, active, executed, low: stable.sequence }));
    for (const request of this.pending) this.broadcast(this.signed({ type: 'request', request }));
    if (!active) this.announceViewChange();
    if (executed >= this.period) this.onCheckpoint(this.ownCheckpoint());
  }

  // Sends a replica again what it may have missed.
  onStatus({ replica: to, view, active, executed, low }) {
    if (![view, executed, low].every(isCount)) return;
    const { stable, newView, slots } = this.state;
    if (stable.sequence > Math.min(executed, low) && this.state.executed >= stable.sequence) {
      this.send(to, this.signed({ type: 'state', stable, history: this.history(stable.sequence) }));
    }
    if (this.state.executed >= low + this.period) this.send(to, this.ownCheckpoint());
    if (newView && (newView.view > view || (newView.view === view && !active)))
      this.send(to, newView);
    if (view !== this.state.view) return;
    for (const { sequence, prePrepare, prepares, prepared } of slots) {
      if (!prePrepare) continue;
      this.send(to, prepares.find((p) => p.replica === this.id) ?? prePrepare);
      if (prepared?.prePrepare.view !== view) continue;
      this.send(to, this.signed({ type: 'commit', view, sequence, digest: prePrepare.digest }));
    }
  }
}
