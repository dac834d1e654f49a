/** The parts of a scene that a trace tells by itself: messages, partitions and lamps. */
import { EventKind, hex32, type FaultAction } from '../../../engine/index.ts';
import { withForgedFields } from '../../../faults/index.ts';
import { identityOf, jsonTypeOf, nameOf, shownLabel } from '../../../trace/index.ts';
import { shownVerdicts, type Verdict } from '../../../trace/index.ts';
import { sentBy } from './arrows.ts';
import type { Effects } from './causes.ts';
import { carriedBy, lampIds, liveProtocols, MOST_MESSAGES } from './scene.ts';
import type { Scene, SceneCut, SceneMessage } from './scene.ts';
import type { Store } from './store.ts';
import { voteIn } from './votes.ts';

/** How many events ahead an arrival is looked for, and how many back a held or dropped message. */
const AHEAD = 3000;
const BACK = 100;

/**
 * The messages in flight after a step. Each travels from the step that sends it to the step in
 * which it arrives. One that never arrives is shown for a single step, so none are left over.
 */
export function messagesAt(store: Store, effects: Effects, step: number): SceneMessage[] {
  const { columns, scanned } = store;
  const messages: SceneMessage[] = [];
  const drops = new Map<string, number>();
  const end = Math.min(scanned, step + 1 + AHEAD);
  for (let i = step + 1; i < end && messages.length < MOST_MESSAGES; i++) {
    const [kind, cause] = [columns.kind[i] as number, columns.cause[i] as number];
    if (kind === EventKind.fault && i < step + BACK) {
      const { fault } = store.event(i);
      if (fault?.kind === 'lose') drops.set(String(fault['message']), i);
    }
    const isMessage = kind <= EventKind.response && (columns.from[i] as number) >= 0;
    if (isMessage && cause <= step) messages.push(arriving(store, i, cause));
  }
  for (let i = Math.max(store.first, step - BACK); i <= step; i++) {
    messages.push(...neverArriving(store, effects, i, step, drops));
  }
  return messages.slice(0, MOST_MESSAGES);
}

function arriving(store: Store, index: number, cause: number): SceneMessage {
  const event = store.event(index);
  const [, type = '', ...words] = shownLabel(event).split(' ');
  const details = words.join(' ');
  return {
    key: `${index}`,
    identity: identityOf(event),
    from: event.from ?? -1,
    to: event.actor,
    type: jsonTypeOf(event) ?? (/^\w+$/.test(type) ? type : (event.stem.split(' ')[1] ?? '')),
    carries:
      event.kind === 'response' ? words.slice(1).join(' ') : carriedBy(event.payload, details),
    vote: voteIn(event.payload),
    details,
    forgery: forgeryOf(store, cause),
    leaves: cause,
    arrives: index,
  };
}

function neverArriving(
  store: Store,
  effects: Effects,
  sender: number,
  step: number,
  drops: ReadonlyMap<string, number>,
): SceneMessage[] {
  const { sends } = store.event(sender);
  if (sends === undefined) return [];
  const { header } = store;
  return sentBy(store, effects, sender).flatMap(({ from, to, type, fate }, i) => {
    if ((fate !== 'open' && fate !== 'dropped') || from < 0) return [];
    const stem = `${nameOf(header, to)}<-${nameOf(header, from)} ${type}`;
    const content = sends.find((send) => send.to === to && send.type === type)?.content ?? 0;
    const identity = fate === 'open' ? `${stem}#${hex32(content)}` : null;
    const droppedAt = drops.get(identity ?? '');
    const isHeld = fate === 'open' && header.scenario.text.includes(`- hold ${stem}`);
    const isLeftOver = sender < step || (fate === 'open' && step === store.count - 1);
    if (isLeftOver && !isHeld && droppedAt === undefined) return [];
    // It is half-way when it disappears.
    const arrives = sender + 2 * ((droppedAt ?? sender + 1) - sender);
    // A trace has the payloads only of arrivals, but another copy of a broadcast may arrive.
    const { payload } =
      [...effects.of(sender)]
        .map((child) => store.event(child))
        .find((child) => child.content === content) ?? {};
    const carried = { carries: carriedBy(payload, ''), vote: voteIn(payload) };
    const common = { identity, from, to, type, ...carried, details: '', forgery: null };
    const place = { leaves: sender, arrives, ...(isHeld && { heldAt: 0.5 }) };
    return [{ key: `${sender} ${i}`, ...common, ...place }];
  });
}

/** For a forged message, `forged: digest is "c0ffee" instead of "9a41"`; otherwise null. */
export function forgeryOf(store: Store, cause: number | undefined): string | null {
  if (cause === undefined || cause < store.first) return null;
  const { fault, logs = [] } = store.event(cause);
  if (fault?.kind !== 'lie' || 'byUs' in fault) return null;
  const logged = logs.map(({ event }) => event);
  const { changed, field } = withForgedFields(fault as FaultAction, logged);
  const what = changed ?? field;
  return typeof what === 'string' ? `forged: ${what}` : 'forged';
}

/** The cut links after a step, for a run that the page cannot replay. */
export function cutsAt(store: Store, step: number): SceneCut[] {
  const { nodes } = store.header;
  const active = store.summary.cuts.filter(({ index, to }) => {
    return index <= step && (to?.index ?? Infinity) > step;
  });
  return active.flatMap(({ index, sides }) => {
    const fault = store.event(index).fault as FaultAction;
    const has = (field: string, name: string) => [fault[field]].flat().includes(name);
    const side = (name: string) => sides.findIndex((one) => one.includes(name));
    const severs = (a: string, b: string) => {
      if ('from' in fault) return has('from', a) && has('to', b);
      return side(a) !== side(b) && (fault.kind === 'isolate' || Math.min(side(a), side(b)) >= 0);
    };
    const flaps = fault.kind === 'flapping';
    return nodes.flatMap((a, from) =>
      nodes.flatMap((b, to) => (a !== b && severs(a, b) ? [{ from, to, flaps }] : [])),
    );
  });
}

/** The scene with only these nodes. The actors after a removed node get lower numbers. */
export function withNodes(scene: Scene, nodes: readonly number[]): Scene {
  if (nodes.length === scene.nodes.length) return scene;
  const actors = [...nodes, ...scene.clients.map((_, i) => scene.nodes.length + i)];
  const renumbered = <Link extends SceneCut | SceneMessage>(links: readonly Link[]) =>
    links
      .map((link) => ({ ...link, from: actors.indexOf(link.from), to: actors.indexOf(link.to) }))
      .filter(({ from, to }) => from >= 0 && to >= 0);
  return {
    ...scene,
    nodes: scene.nodes.filter((_, node) => nodes.includes(node)),
    messages: renumbered(scene.messages),
    cuts: renumbered(scene.cuts),
  };
}

const MOST_LAMPS = 5;
const stated = new Set(liveProtocols.flatMap(lampIds));

/** The paper's invariants if the run checks them, or else its first few; and any violated one. */
export function lampsAt({ footer, violation }: Store, isViolated: boolean): Verdict[] {
  const all = footer === null ? [] : shownVerdicts(footer);
  const known = all.filter(({ id }) => stated.has(id));
  const shown = (known.length > 0 ? known : all).slice(0, MOST_LAMPS);
  const lamps = shown.map((one): Verdict =>
    one.outcome === 'violated' && !isViolated ? { ...one, outcome: 'holds' } : one,
  );
  if (!isViolated || violation === null) return lamps;
  if (lamps.some(({ id }) => id === violation.invariant)) return lamps;
  return [...lamps, { id: violation.invariant, outcome: 'violated' }];
}
