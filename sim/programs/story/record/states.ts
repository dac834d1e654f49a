/** The lines for changes of observed state. A Raft server gets one line for its whole step. */
import { EventKind, type World } from '../../../engine/index.ts';
import { list } from '../../../faults/index.ts';
import type { ProgramState } from '../../cluster/index.ts';
import { RAFT_FIELDS, RaftLines } from '../raft-lines.ts';
import { Sources } from '../sources.ts';
import { shownText, unchangedText, type View } from '../state-changes.ts';
import type { Instant, Line, Timeline } from '../timeline.ts';
import type { Calls } from './calls.ts';
import type { FileWork } from './files.ts';

/** What a node has done in one event. */
interface Work {
  readonly state: ProgramState;
  readonly isStart: boolean;
  /** Before its first call. */
  readonly began: Instant;
  readonly calls: Calls;
  readonly files: FileWork;
}

export class States {
  readonly sources: Sources;
  /** By node: `db is Postgres 15.18`. */
  readonly engines = new Map<number, string>();
  private readonly timeline: Timeline;
  private readonly world: World;
  private readonly raft: RaftLines;
  /** By node, as are the others. That of a Raft server outlives its process. */
  private readonly views = new Map<number, View>();
  private readonly serverViews = new Map<number, View>();
  private readonly lastLines = new Map<number, { line: Line; before: View; now: View }>();
  /** The steps of a Raft server that wait for a sync, each with the token of its last one. */
  private readonly unsynced = new Map<number, { line: Line; token: number }[]>();

  constructor(timeline: Timeline, world: World) {
    this.timeline = timeline;
    this.world = world;
    this.raft = new RaftLines(timeline);
    this.sources = new Sources(timeline, this.raft);
  }

  /** Returns whether its line also stands for the file operations. */
  see(node: number, work: Work): boolean {
    const { state, isStart, calls, files } = work;
    const before = isStart ? {} : (this.views.get(node) ?? {});
    this.views.set(node, state.shown);
    if (state.shown !== before) this.sources.seeState(node, before, state.shown);
    this.endSyncs(node, work);
    // Invariants see a change when its sync has ended, but it belongs to the step that made it.
    const seen = this.world.protocol.observe({ ...state, blocked: [] });
    const changes = this.raft.see(node, seen, isStart);
    if (seen.log === null) {
      if (state.shown !== before) this.addState(node, before, work);
      return false;
    }
    // A server that sends before it has saved must show that order.
    const savedAt = files.lines.at(-1)?.order ?? 0;
    const saves = files.isSave && savedAt < (calls.firstSend?.order ?? Infinity);
    // Beside file operations that keep their lines, the step stands where it was observed.
    const began = saves || files.lines.length === 0 ? work.began : (calls.observed ?? work.began);
    const all = saves ? [...changes, { verb: 'saves', text: 'saves' }] : changes;
    this.addStep(node, all, { ...work, began });
    return saves || (isStart && files.lines.every(({ tag }) => tag === 'syncs'));
  }

  /** A rule compares fields, so each node's last state line also gets those that did not change. */
  complete(): void {
    for (const { line, before, now } of this.lastLines.values()) {
      const unchanged = unchangedText(before, now);
      line.text += unchanged;
      if (unchanged !== '') line.quotes = [...line.quotes, unchanged];
    }
  }

  private addState(node: number, before: View, { state, isStart, calls }: Work): void {
    const { life, shown: now } = state;
    const name = this.timeline.name(node);
    const engine = life.isUserCode ? undefined : now['engine'];
    if (typeof engine === 'string') this.engines.set(node, `${name} is ${engine}`);
    const news = shownText(before, now, engine === undefined ? [] : ['engine']);
    if (news === '') return;
    const more = { ...calls.observed, quotes: [news] };
    const line = this.timeline.add('state', [node], `${name} state: ${news}`, more);
    // State that a process recovers at startup must not be folded into a loop.
    if (isStart) line.tag = 'start';
    this.lastLines.set(node, { line, before, now });
  }

  private addStep(
    node: number,
    changes: readonly { verb: string; text: string }[],
    work: Work,
  ): void {
    const { timeline } = this;
    const { shown, blocked } = work.state;
    const before = this.serverViews.get(node) ?? (work.isStart ? shown : {});
    const news = shownText(before, shown, RAFT_FIELDS);
    this.serverViews.set(node, shown);
    if (changes.length === 0 && news === '') return;
    const did = changes.length === 0 ? [] : [list(changes.map(({ text }) => text))];
    const parts = news === '' ? did : [...did, `state: ${news}`];
    const tag = changes.map(({ verb }) => verb).join();
    const text = `${timeline.name(node)} ${parts.join('; ')}`;
    const more = { ...work.began, tag, quotes: news === '' ? [] : [news], syncs: [] };
    const line = timeline.add('state', [node], text, more);
    const token = blocked.at(-1)?.token;
    if (token !== undefined) this.unsynced.get(node)?.push({ line, token });
  }

  private endSyncs(node: number, { state, isStart }: Work): void {
    const { steps, event } = this.timeline;
    const waiting = this.unsynced.get(node) ?? [];
    if (isStart) for (const { line } of waiting.splice(0)) line.text += ' (write not synced)';
    if (steps[event]?.event.kind === EventKind.disk) waiting[0]?.line.syncs?.push(event);
    const oldest = state.blocked[0]?.token ?? Infinity;
    this.unsynced.set(
      node,
      waiting.filter(({ token }) => token >= oldest),
    );
  }
}
