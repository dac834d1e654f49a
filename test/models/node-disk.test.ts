/** The disk of a protocol's node loses exactly what no sync has covered, at any uptime. */
import assert from 'node:assert/strict';
import { property } from './property.ts';
import { assertSameNotes, data, Puppets, type Fields, type Note } from './puppets.ts';

const SLOW_US = 700;
const problems = ['lying-fsync', 'torn-write', 'slow', 'full', 'failing'] as const;
type Problem = (typeof problems)[number];

/** Write number n stores n in both fields. */
class PlainDisk {
  readonly problems = new Set<Problem>();
  readonly notes: Note[] = [];
  now: number;
  durable: Fields | null = null;
  /** What a process reads at its start. It is ahead of `durable` while syncs lie. */
  cached: Fields | null = null;
  unsynced: { readonly id: number; readonly barrier: boolean }[] = [];
  unsent: { readonly id: number; readonly afterWrite: number }[] = [];
  private sync: { readonly lastWrite: number; readonly endsAt: number } | null = null;
  private readonly syncUs: number;

  constructor(syncUs: number, now: number) {
    this.syncUs = syncUs;
    this.now = now;
  }

  private get isStalled(): boolean {
    return this.problems.has('full') || this.problems.has('failing');
  }

  private get durationUs(): number {
    return this.syncUs + (this.problems.has('slow') ? SLOW_US : 0);
  }

  write(id: number, barrier: boolean): void {
    this.unsynced.push({ id, barrier });
    if (this.durationUs === 0 && !this.isStalled && this.unsynced.length === 1) this.complete(id);
  }

  send(id: number): void {
    const afterWrite = this.unsynced.findLast(({ barrier }) => barrier)?.id;
    if (afterWrite === undefined) this.notes.push({ what: 'Data', id, node: 'n2', at: this.now });
    else this.unsent.push({ id, afterWrite });
  }

  waitUntil(end: number): void {
    for (;;) {
      const lastWrite = this.unsynced.at(-1)?.id;
      if (lastWrite !== undefined && !this.isStalled) {
        this.sync ??= { lastWrite, endsAt: this.now + Math.max(1, this.durationUs) };
      }
      if (this.sync === null || this.sync.endsAt > end) break;
      this.now = this.sync.endsAt;
      this.complete(this.sync.lastWrite);
    }
    this.now = end;
  }

  hasten(): void {
    if (this.sync === null) return;
    const endsAt = Math.min(this.sync.endsAt, this.now + Math.max(1, this.durationUs));
    this.sync = { ...this.sync, endsAt };
  }

  kill(): void {
    const last = this.isStalled ? this.sync?.lastWrite : this.unsynced.at(-1)?.id;
    if (last !== undefined) this.store(last);
    this.endProcess();
  }

  crash(left: Fields | null): void {
    this.durable = left;
    this.cached = left;
    this.problems.delete('torn-write');
    this.endProcess();
  }

  private endProcess(): void {
    this.unsynced = [];
    this.unsent = [];
    this.sync = null;
  }

  private store(id: number): void {
    this.cached = { a: id, b: id };
    if (!this.problems.has('lying-fsync')) this.durable = this.cached;
  }

  private complete(lastWrite: number): void {
    const { notes, now: at } = this;
    this.store(lastWrite);
    this.sync = null;
    for (const { id } of this.unsynced) {
      if (id <= lastWrite) notes.push({ what: 'persisted', id, node: 'n1', at });
    }
    for (const { id, afterWrite } of this.unsent) {
      if (afterWrite <= lastWrite) notes.push({ what: 'Data', id, node: 'n2', at });
    }
    this.unsynced = this.unsynced.filter(({ id }) => id > lastWrite);
    this.unsent = this.unsent.filter(({ afterWrite }) => afterWrite > lastWrite);
  }
}

const tornStates = ['old old', 'old new', 'new old', 'new new'];
const reaches = ['a write is lost', 'a message is lost', 'a sync has lied', ...tornStates];

property('the disk of a node equals a plain one', { runs: 150, steps: 120, reaches }, (trial) => {
  const syncUs = trial.pick([0, 500, 500]);
  const puppets = new Puppets(trial, { disk: { syncUs } });
  const { world } = puppets;
  const model = new PlainDisk(syncUs, world.now);
  const nodes = ['n1'];
  let writes = 0;

  function write(): void {
    const id = ++writes;
    const options = trial.pick([undefined, { barrier: true }, { barrier: false }]);
    puppets.act(0, (effects, state) => {
      Object.assign(state, { a: id, b: id });
      assert.equal(effects.persist(options), id);
      state.a = -1;
    });
    model.write(id, options?.barrier ?? true);
  }
  function send(id: number): void {
    puppets.act(0, (effects) => effects.send('n2', data(id)));
    model.send(id);
  }
  function toggleProblem(): void {
    const problem = trial.pick([...problems, ...model.problems, 'torn-write']);
    const fault = { kind: 'disk', nodes, problem, byUs: SLOW_US } as const;
    const ends = model.problems.delete(problem);
    if (!ends) model.problems.add(problem);
    if (ends && problem === 'slow') model.hasten();
    if (ends && problem === 'lying-fsync') model.durable = model.cached;
    puppets.inject(ends ? { kind: 'end', what: 'disk', fault } : fault);
  }
  /** A torn write leaves each field old or new. */
  function leftByCrash(): Fields | null {
    const last = model.unsynced.at(-1)?.id;
    trial.reach('a write is lost', last !== undefined);
    trial.reach('a message is lost', model.unsent.length > 0);
    trial.reach('a sync has lied', model.cached !== model.durable);
    if (last === undefined || !model.problems.has('torn-write')) return model.durable;
    if (model.durable === null) return { a: last, b: last };
    const { a, b } = world.own(0).durable as Fields;
    trial.reach([a, b].map((value) => (value === last ? 'new' : 'old')).join(' '));
    return { a: a === last ? a : model.durable.a, b: b === last ? b : model.durable.b };
  }
  function restart(): void {
    const kind = trial.pick(['crash', 'crash', 'crash', 'kill', 'exit', 'wipe']);
    if (kind === 'exit') puppets.act(0, (effects) => effects.exit?.());
    else puppets.inject({ kind, nodes });
    if (kind === 'kill' || kind === 'exit') model.kill();
    else model.crash(kind === 'wipe' ? null : leftByCrash());
    puppets.inject({ kind: 'restart', nodes });
    assert.deepEqual(world.own(0).state, model.cached ?? { a: 0, b: 0 });
  }

  for (let step = 0; step < trial.steps; step++) {
    trial.pick([write, write, write, send, send, toggleProblem, restart])(step);
    puppets.wait(trial.oneIn(30) ? 31_000_000 : trial.pick([0, 0, 100, 400]));
    model.waitUntil(world.now);
    assertSameNotes(puppets.notes, model.notes);
    assert.equal(JSON.stringify(world.own(0).durable), JSON.stringify(model.durable));
    const isBlocked = model.unsynced.some(({ barrier }) => barrier);
    assert.equal(world.own(0).waitsForDisk, isBlocked);
  }
});
