/** A socket reads its peer's bytes in order, in any chunks. Only a reset may cut them short. */
import assert from 'node:assert/strict';
import { Harsh, type HostPlan } from '../../sim/programs/machine/harsh.ts';
import { Connection, WINDOW } from '../../sim/programs/machine/net/connection.ts';
import type { Alarm, Entry, InboxTask } from '../../sim/programs/machine/net/inbox.ts';
import { silentWorld, type Segment, type Syn } from '../../sim/programs/machine/part.ts';
import { property } from './property.ts';

class End extends Connection {
  readonly host;
  readonly received: Entry[] = [];
  readonly outgoing: Segment[] = [];
  private readonly alarms = new Map<Alarm, InboxTask>();
  private mustFlush = false;

  constructor(id: string, seed: number, plan: HostPlan, steady: number) {
    super();
    const harsh = new Harsh({ world: silentWorld, startOptions: { seed, harsh: plan } });
    this.host = { id, steady, harsh, startOptions: {} };
  }

  /** Lets time pass, and ends the tick. */
  tick(ms: number): void {
    this.host.steady += ms;
    for (const [alarm, task] of this.alarms) {
      if (alarm.at > this.host.steady) continue;
      alarm.close();
      this.inbox[task]();
    }
    if (this.mustFlush) this.flush();
    this.mustFlush = false;
  }

  get isIdle(): boolean {
    return this.alarms.size === 0;
  }

  deliverEntry(entry: Entry): boolean {
    this.received.push(entry);
    if (typeof entry === 'string') this.consume(entry.length);
    return true;
  }
  later(ms: number, task: InboxTask): Alarm {
    const alarm: Alarm = { at: this.host.steady + ms, close: () => this.alarms.delete(alarm) };
    this.alarms.set(alarm, task);
    return alarm;
  }
  protected transmit(segment: Segment): void {
    this.outgoing.push(segment);
  }
  protected noteQueued(): void {}
  protected flushLater(): void {
    this.mustFlush = true;
  }
  protected onFailure(code: string): void {
    this.inbox.add(new Error(code));
  }
  protected forget(): void {}
  protected onAccepted(): void {}
  protected onSegment(): void {}
}

const behaviours = ['split_writes', 'joined_writes', 'late_chunks', 'linux'] as const;
const effort = { runs: 600, steps: 10, reaches: ['split', 'joined', 'cut short'] };

property('chunks differ from writes only as the machine allows', effort, (trial) => {
  const chosen = behaviours.filter(() => !trial.oneIn(3));
  const plan: HostPlan = Object.fromEntries(chosen.map((name) => [name, true]));
  const uptimeMs = trial.pick([0, 3_600_000]);
  const writer = new End('writer', 1, plan, uptimeMs);
  const reader = new End('reader', trial.below(1_000_000), plan, uptimeMs);
  const syn = { port: 80 } as Syn;
  writer.open('reader', 'key', syn, true);
  reader.open('writer', 'key', syn, false);
  function carry(): void {
    writer.tick(0);
    for (const segment of writer.outgoing.splice(0)) reader.handle(segment);
  }

  let written = '';
  const writeEnds: number[] = [];
  const tickEnds: number[] = [];
  for (let step = 0; step < trial.steps; step++) {
    do {
      const bytes = `write ${writeEnds.length};`;
      writer.send(bytes);
      written += bytes;
      writeEnds.push(written.length);
    } while (trial.oneIn(3));
    tickEnds.push(written.length);
    const isPaused = trial.oneIn(4);
    if (isPaused) reader.inbox.pause();
    else reader.inbox.resume();
    const before = reader.received.length;
    carry();
    reader.tick(trial.pick([0, 10, 50]));
    if (isPaused) assert.equal(reader.received.length, before);
  }
  assert.equal(writer.room, WINDOW - written.length);
  const resets = trial.oneIn(2);
  writer.release(resets);
  carry();
  reader.inbox.resume();
  while (!reader.isIdle) reader.tick(50);

  assert.equal(String(reader.received.pop()), resets ? 'Error: ECONNRESET' : 'null');
  let read = '';
  const chunkEnds = reader.received.map((chunk) => (read += String(chunk)).length);
  assert.ok(written.startsWith(read) && !reader.received.includes(''));
  const observe = (what: string, hasHappened: boolean, isAllowed: boolean): void => {
    assert.ok(isAllowed || !hasHappened, what);
    trial.reach(what, hasHappened && uptimeMs > 0);
  };
  const isSplit = chunkEnds.some((end) => !tickEnds.includes(end));
  const isJoined = tickEnds.some((end) => end < read.length && !chunkEnds.includes(end));
  observe('split', isSplit, 'split_writes' in plan);
  observe('joined', isJoined, 'joined_writes' in plan);
  observe('cut short', read !== written, resets && 'split_writes' in plan);
  if ('linux' in plan) assert.ok(chunkEnds.every((end) => writeEnds.includes(end)));
});
