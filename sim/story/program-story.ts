/**
 * Tells a run of ordinary programs: who asked whom for what, what programs printed and showed, what
 * went wrong, and how they ended.
 */
import { stripVTControlCharacters } from 'node:util';
import type { EventRecord, FaultAction, LogEvent } from '../engine/index.ts';
import { EventKind, type SendRecord, type Violation, type World } from '../engine/index.ts';
import { faultText, list, ms, verb } from '../faults/index.ts';
import type { ProgramState } from '../programs/index.ts';
import type { RunObserver } from '../trace/index.ts';
import type { Moment, Tale } from './tale.ts';
import { isWorthALine, talkMoments } from './talk-lines.ts';
import { Talks, type Said, type Talk } from './talks.ts';
import { Tally } from './tally.ts';
import { shownText } from './shown.ts';
import { count } from './words.ts';

/** A longer tale is folded: of a violation its end matters, of a run that holds its faults. */
const PAGE = 40;
/** Of a violation: a story of more lines is folded, but for so many at its end. */
const SHORT = 18;
const TAIL = 6;
const HEAD = 5;

type Kind = 'talk' | 'output' | 'shown' | 'event';

interface Draft {
  readonly at: number;
  readonly kind: Kind;
  /** The nodes that it is about. */
  readonly nodes: readonly number[];
  text: string;
  readonly talk?: Talk;
  times: number;
}

interface Seen {
  readonly isUp: boolean;
  readonly shown: ProgramState['shown'];
  readonly ended: ProgramState['ended'];
}

const NOTHING: Seen = { isUp: false, shown: {}, ended: null };

export class ProgramStory implements RunObserver {
  private world: World | null = null;
  private readonly drafts: Draft[] = [];
  private readonly tally = new Tally();
  private readonly talks = new Talks(this.tally, (talk) => {
    const { from, to, lastAt: at } = talk;
    this.drafts.push({ at, kind: 'talk', nodes: [from, to], text: '', talk, times: 1 });
  });
  private programs: string[] = [];
  private seen: Seen[] = [];
  private fault: FaultAction | null = null;
  /** What happened during the event under way: programs start before a story begins. */
  private printed: { node: number; text: string }[] = [];
  private sends: SendRecord[] = [];

  begin(world: World): void {
    this.world = world;
    this.programs = world.nodes.map(({ state }) => (state as ProgramState).program);
    const names =
      world.nodeIds.length > 9 ? `${world.nodeIds.length} nodes` : world.nodeIds.join(' ');
    this.tell('event', [], `${names} ${verb(world.nodeIds.length, 'starts', 'start')}`);
    this.seen = world.nodes.map(() => ({ ...NOTHING, isUp: true }));
    this.settle();
  }

  onLog(node: number, { event, context }: LogEvent): void {
    const text = context?.['text'];
    if (event === 'printed' && typeof text === 'string') this.printed.push({ node, text });
  }
  onSend(send: SendRecord): void {
    this.sends.push(send);
  }
  onFault(done: FaultAction): void {
    this.fault = done;
  }

  afterEvent(_world: unknown, { event }: EventRecord): void {
    const { kind, actor, name, payload } = event;
    if (kind === EventKind.message) this.talks.arrived(this.now, payload as Said);
    if (kind === EventKind.timer && name === 'restart') {
      this.tally.restarted(actor);
      this.startAgain([actor], 'is started again');
    }
    if (this.fault !== null) this.tellFault(this.fault);
    this.settle();
    this.fault = null;
  }

  /** The tale so far. */
  finish(): Tale {
    const world = this.world as World;
    const { violation, nodeIds } = world;
    const talks = talkMoments(
      this.drafts.flatMap(({ talk }) => talk ?? []),
      nodeIds,
      world.now,
    ).map(({ at, text }): Draft => ({ at, kind: 'talk', nodes: [], text, times: 1 }));
    const others = this.drafts.filter(({ talk }) => talk === undefined);
    const told = [...others, ...talks].toSorted((a, b) => a.at - b.at);
    const all = violation === null ? told : [...told, violationMoment(violation)];
    const ending = { at: world.now, text: this.standing(), details: stalls(world) };
    if (violation !== null) return { moments: folded(all), ending, nodeIds, head: HEAD };
    const summary = [...ending.details, ...this.tally.lines(this.programs)];
    const moments = all.length <= PAGE ? all : all.filter(({ kind }) => kind === 'event');
    const left = all.length - moments.length;
    if (left > 0) summary.push(`… ${left} lines of talk and output (-v shows every event)`);
    return { moments: moments.map(momentOf), ending: { ...ending, details: summary }, nodeIds };
  }

  private get now(): number {
    return this.world?.now ?? 0;
  }

  /** Tells what the event has brought about: output, what is shown, ends, and what was said. */
  private settle(): void {
    const { printed, sends, world } = this;
    this.printed = [];
    this.sends = [];
    for (const { node, text } of printed) this.print(node, text);
    world?.nodes.forEach((_, node) => this.look(node));
    for (const { from, to, payload } of sends) {
      this.talks.sent(this.now, from, to, payload as Said);
    }
  }

  private print(node: number, text: string): void {
    const lines = stripVTControlCharacters(text)
      .split('\n')
      .filter((line) => line.trim() !== '');
    const [first] = lines;
    if (first === undefined) return;
    const more = lines.length === 1 ? '' : ` (and ${count(lines.length - 1, 'more line')})`;
    this.tell('output', [node], `${this.nameOf(node)} says: ${first.trim()}${more}`);
  }

  private look(node: number): void {
    const { state, status } = (this.world as World).nodes[node] as World['nodes'][number];
    const before = this.seen[node] as Seen;
    if (status === 'down' || state === null) {
      // A program that was asked to end has done so; of a crash the fault has told.
      if (before.isUp && this.fault === null) {
        this.tell('event', [node], `${this.nameOf(node)} ends`);
      }
      this.seen[node] = NOTHING;
      return;
    }
    const { shown, ended } = state as ProgramState;
    if (shown === before.shown && ended === before.ended && before.isUp) return;
    this.seen[node] = { isUp: true, shown, ended };
    const news = shownText(before.shown, shown);
    if (news !== '') this.tell('shown', [node], `${this.nameOf(node)} shows ${news}`);
    if (ended === null || ended === before.ended) return;
    if (ended.code !== 0) this.tally.ended(node);
    this.tell('event', [node], `${this.nameOf(node)} ends${endText(ended)}`);
  }

  private tellFault(fault: FaultAction): void {
    const { nodeIds } = this.world as World;
    const names = Array.isArray(fault['nodes']) ? (fault['nodes'] as string[]) : [];
    const nodes = names.map((name) => nodeIds.indexOf(name));
    if (fault.kind === 'restart') {
      for (const node of nodes) this.tally.restarted(node);
      this.startAgain(nodes, verb(nodes.length, 'restarts', 'restart'));
    } else {
      const text = faultText(fault, nodeIds.length);
      if (text !== null) this.tell('event', nodes, text);
    }
  }

  /** When nothing came between, an end and the next beginning are one line. */
  private startAgain(nodes: readonly number[], what: string): void {
    const last = this.drafts.findLast(({ talk }) => talk === undefined || isWorthALine(talk));
    if (last?.kind === 'event' && last.nodes.join() === nodes.join() && nodes.length > 0) {
      const later = this.now === last.at ? '' : ` ${ms(this.now - last.at)} later`;
      last.text += ` and ${what}${later}`;
    } else {
      this.tell('event', nodes, `${list(nodes.map((node) => this.nameOf(node)))} ${what}`);
    }
  }

  private tell(kind: Kind, nodes: readonly number[], text: string): void {
    for (const node of nodes) this.talks.interrupt(node);
    const last = this.drafts.at(-1);
    if (kind === 'output' && last?.text === text) last.times++;
    else this.drafts.push({ at: this.now, kind, nodes, text, times: 1 });
  }

  /** `all 5 programs run`, `setup has ended; redis-1 is down` */
  private standing(): string {
    const { nodes } = this.world as World;
    const named = (test: (state: ProgramState | null) => boolean) =>
      nodes.filter(({ state }) => test(state as ProgramState | null)).map(({ id }) => id);
    const down = named((state) => state === null);
    const ended = named((state) => state !== null && state.ended !== null);
    const parts = [
      ended.length === 0 ? '' : `${list(ended)} ${verb(ended.length, 'has', 'have')} ended`,
      down.length === 0 ? '' : `${list(down)} ${verb(down.length, 'is', 'are')} down`,
    ].filter((part) => part !== '');
    if (parts.length > 0) return parts.join('; ');
    return nodes.length === 1
      ? `${nodes[0]?.id} runs`
      : `${nodes.length === 2 ? 'both' : `all ${nodes.length}`} programs run`;
  }

  private nameOf(node: number): string {
    return (this.world as World).nodeIds[node] ?? `node ${node}`;
  }
}

/** A search may hold a program back without any fault that would tell of it. */
function stalls({ nodes, now }: World): string[] {
  return nodes.flatMap(({ id, status, timers }) => {
    const late = [...timers.values()].find(({ armed, deadline }) => armed && deadline < now - 1000);
    if (status !== 'up' || late === undefined) return [];
    return [`${id} stands still: a timer of it has been due since ${ms(late.deadline)}`];
  });
}

/** Keeps all faults and ends, the line before each, what each node showed last, and the end. */
function folded(all: readonly Draft[]): Moment[] {
  if (all.length <= SHORT) return all.map(momentOf);
  const shown = new Map(
    all.flatMap(({ kind, nodes }, i) => (kind === 'shown' ? [[nodes[0], i]] : [])),
  );
  const facts = new Set(shown.values());
  const matters = (i: number) =>
    i >= all.length - TAIL ||
    facts.has(i) ||
    all[i]?.kind === 'event' ||
    all[i + 1]?.kind === 'event';
  const kept = [...all.keys()].filter((i) => matters(i) || (matters(i - 1) && matters(i + 1)));
  return kept.map((i, place) => {
    const left = (kept[place + 1] ?? all.length) - i - 1;
    return { ...momentOf(all[i] as Draft), details: left === 0 ? [] : [`… ${left} more lines`] };
  });
}

function momentOf({ at, text, times }: Draft): Moment {
  return { at, text: times === 1 ? text : `${text} (${times} times)`, details: [] };
}

function violationMoment({ at, invariant, message }: Violation): Draft {
  const text = `violation of ${invariant}: ${message}`;
  return { at, kind: 'event', nodes: [], text, times: 1 };
}

function endText({ code, error }: NonNullable<ProgramState['ended']>): string {
  const [first = ''] = (error ?? '').split('\n');
  if (error !== undefined) return `: ${stripVTControlCharacters(first)}`;
  return code === 0 ? '' : ` with exit code ${code}`;
}
