/** The Byzantine behaviours by name, and how each alters an outgoing message. */
import {
  contentHash,
  EventKind,
  eventIdentity,
  isEqual,
  mix,
  mixString,
} from '../../engine/index.ts';
import type { FaultAction, PendingEvent, World } from '../../engine/index.ts';
import type { Alteration, BehaviourName, LieFault } from '../fault.ts';
import { Rng } from '../rng.ts';
import { anyEdit, EDITS, forge, lieOf, type Edit } from './forge.ts';
import { Forger, formOf } from './forger.ts';
import type { Part } from './parts.ts';
import type { ActiveBehaviours, ByzantineAdversary } from './state.ts';
import { leavesOf, typeOf, valueAt, withValue } from './structure.ts';

export interface Behaviour {
  /** One sentence, for lists. */
  readonly title: string;
  /** The default probability per message, in parts per million. */
  readonly ppm: number;
}

const ALWAYS = 1_000_000;
const OFTEN = 250_000;
const SELDOM = 50_000;

export const behaviours: Readonly<Record<BehaviourName, Behaviour>> = {
  silent: { title: 'sends nothing', ppm: ALWAYS },
  'selective-silence': { title: 'sends nothing to half of the other nodes', ppm: ALWAYS },
  delay: { title: "sends just before or just after the receiver's next timeout", ppm: ALWAYS },
  equivocate: { title: 'sends conflicting messages to different nodes', ppm: ALWAYS },
  'double-vote': { title: 'votes for every candidate, or for two values at once', ppm: OFTEN },
  corrupt: { title: 'changes one field by one, or to another value seen in the run', ppm: OFTEN },
  replay: { title: 'repeats an old message', ppm: OFTEN },
  'old-value': { title: 'puts a value from an earlier message into one field', ppm: OFTEN },
  'stale-certificate': { title: 'reuses the certificates of an earlier message', ppm: OFTEN },
  forge: {
    title: "impersonates another node without its key, or alters that node's unsigned fields",
    ppm: OFTEN,
  },
  'partial-mac': { title: 'sends signatures that half of the others cannot verify', ppm: OFTEN },
  amnesia: { title: 'restarts with an empty disk', ppm: SELDOM },
  twins: { title: 'alternates between two instances with one identity', ppm: OFTEN },
  collude: { title: 'shares keys and forged values with the other listed nodes', ppm: 0 },
  'lying-view-change': { title: 'omits or invents what it has prepared', ppm: OFTEN },
  'bad-state-transfer': { title: 'sends wrong state in a state transfer', ppm: OFTEN },
  flood: { title: 'sends view or sequence numbers that are far ahead', ppm: SELDOM },
  invent: { title: 'sends messages that only another role may send', ppm: OFTEN },
  own: { title: 'sends the forged messages that the protocol defines', ppm: OFTEN },
};

/** An edit, and the percentage of its lies after which the true message is sent too. */
type Way = readonly [edit: Edit, also?: number];

/** The behaviours that change content. Each takes its first way that gives a lie. */
const WAYS: Readonly<Partial<Record<BehaviourName, readonly Way[]>>> = {
  equivocate: [[EDITS.otherContent]],
  'double-vote': [[EDITS.grant], [EDITS.otherContent, 100]],
  corrupt: [[EDITS.corrupt]],
  replay: [[EDITS.oldMessage, 50]],
  'old-value': [[EDITS.oldValue]],
  'stale-certificate': [[EDITS.oldList]],
  forge: [[EDITS.otherSigner]],
  'partial-mac': [[EDITS.badSignature]],
  'lying-view-change': [[EDITS.falseViewChange]],
  'bad-state-transfer': [[EDITS.falseState]],
  flood: [[EDITS.farAhead, 100]],
  invent: [[EDITS.wrongRole, 100]],
  own: [[EDITS.definedLie]],
};

type Lie = readonly [how: BehaviourName, ways?: readonly Way[]];

const times = (length: number, one: Lie): Lie[] => Array.from({ length }, () => one);

/** The lies that a search chooses from. Plausible ones are listed several times. */
const searched: readonly Lie[] = [
  ...(Object.keys(WAYS) as BehaviourName[])
    .filter((name) => name !== 'forge' && name !== 'partial-mac')
    .map((name): Lie => [name]),
  ...times(4, ['own']),
  ...times(4, ['invent']),
  ...times(5, ['double-vote', [[EDITS.otherResult], [EDITS.echo, 100]]]),
  ...times(2, ['forge', [[EDITS.otherAuthor, 100]]]),
  ...times(4, ['stale-certificate', [[EDITS.claim]]]),
  ...times(6, ['corrupt', [[anyEdit]]]),
  ...times(2, ['corrupt', [[EDITS.retyped, 100], [anyEdit]]]),
];

/** The number of lies per message that a search can choose from. */
export const liesAbout = searched.length;

/**
 * Lie number `variant` (below `liesAbout`) about a message in flight. It depends only on the world
 * and the number. If the lie does not apply, the message is corrupted or else withheld.
 */
export function lieAbout(world: World, event: PendingEvent, variant: number): LieFault {
  const seed = mix(mix(contentHash(event.payload as object), event.cause), variant);
  const forger = seededForger(world, event, seed);
  for (const [how, ways] of [searched[variant] as Lie, ['corrupt'] as const]) {
    const alteration = alterationBy(forger, event, how, ways);
    if (alteration !== null) return lie(world, event, how, alteration);
  }
  return lie(world, event, 'silent', { silence: true });
}

/** Null if none of these ways gives a lie about the message. */
export function alterationBy(
  forger: Forger,
  { actor, payload }: PendingEvent,
  how: BehaviourName,
  ways = WAYS[how] ?? [],
): Alteration | null {
  for (const [edit, also = 0] of ways) {
    const alteration = forge(forger, actor, payload as Part, edit);
    if (alteration !== null)
      return forger.percent(also) ? { ...alteration, also: true } : alteration;
  }
  return null;
}

/** Proposes a random fault for a message that has just been sent. */
export function propose(
  world: World,
  adversary: ByzantineAdversary,
  active: ActiveBehaviours,
  event: PendingEvent,
): FaultAction | null {
  const { fault, nodes, to } = active;
  const isOwn = nodes.includes(event.from);
  if (!isOwn && !mayPassOn(world, active, event)) return null;
  const stream = mix(world.draws.streams.link(event.from, event.actor), 0x6c696573);
  const draw = (bound: number): number => world.draws.draw(stream, world.now, bound);
  const names = fault.behaviours.filter((name) => name !== 'collude');
  const name = names.length === 0 ? 'equivocate' : (names[draw(names.length)] as BehaviourName);
  if (draw(1_000_000) >= (fault.ppm ?? behaviours[name].ppm)) return null;
  if (!isOwn) {
    const liar = nodes[draw(nodes.length)] as number;
    return name === 'forge' ? passedOn(new Forger(world, liar, draw), event) : null;
  }
  const sender = world.nodeIds[event.from] as string;
  if (name === 'amnesia') return { kind: 'amnesia', nodes: [sender] };
  if (name === 'twins') return { kind: 'twin', nodes: [sender] };
  const isForTargets = ['selective-silence', 'partial-mac', 'equivocate'].includes(name);
  if (isForTargets && !to.includes(event.actor)) return null;
  const alter = (): Alteration | null => {
    if (name === 'silent' || name === 'selective-silence') return { silence: true };
    if (name === 'delay') return untilTimeout(world, event, draw);
    if (name === 'equivocate') return equivocation(world, adversary, active, event);
    return alterationBy(new Forger(world, event.from, draw), event, name);
  };
  const alteration = alter();
  return alteration === null ? null : lie(world, event, name, alteration);
}

function mayPassOn(world: World, { fault }: ActiveBehaviours, event: PendingEvent): boolean {
  const isAmongCorrect = !world.isByzantine(event.from) && !world.isByzantine(event.actor);
  return event.kind === EventKind.message && isAmongCorrect && fault.behaviours.includes('forge');
}

/** A correct node's message with an unsigned field changed. It arrives before the true one. */
function passedOn(forger: Forger, { actor, payload }: PendingEvent): LieFault | null {
  const { world, node, self } = forger;
  const truth = formOf(world, payload);
  const edited = EDITS.unsigned(forger, truth);
  const isUp = world.nodes[node]?.status === 'up';
  const instead = isUp && !isEqual(edited, truth) ? lieOf(forger, actor, edited) : null;
  const message = `${world.nodeIds[actor]}<-${self}`;
  return instead === null ? null : { kind: 'lie', how: 'forge', message, instead };
}

/** The message arrives one microsecond before or after the receiver's next timeout, if any. */
function untilTimeout(
  { nodes, clients }: World,
  { actor, at }: PendingEvent,
  draw: Forger['draw'],
): Alteration | null {
  const timers = (nodes[actor] ?? clients[actor - nodes.length])?.timers.values() ?? [];
  const later = [...timers].filter(({ armed, deadline }) => armed && deadline > at);
  const next = Math.min(...later.map(({ deadline }) => deadline));
  return next === Infinity ? null : { byUs: Math.max(1, next - at + (draw(2) === 0 ? -1 : 1)) };
}

/** A string of this length or more is assumed to be a digest or value, and replaced everywhere. */
const WORD = 4;

/**
 * All targets of one broadcast get the same draws, and so the same lie. Values that were
 * substituted earlier are substituted again. Otherwise a new lie adds to the substitutions.
 */
function equivocation(
  world: World,
  adversary: ByzantineAdversary,
  active: ActiveBehaviours,
  event: PendingEvent,
): Alteration | null {
  const edit: Edit = (forger, truth) => {
    const words = leavesOf(truth).filter(({ name, value }) => {
      const isWord = typeof value === 'string' && value.length >= WORD;
      return isWord && !world.actorIndex.has(value) && !forger.labels.nodeIn(name, value);
    });
    const substitutions = new Map(active.substitutions);
    const known = words.filter(({ value }) => substitutions.has(value as string));
    const edited = EDITS.otherContent(forger, truth);
    // An earlier target of this broadcast has had the same edit, with all that else it changes.
    const isSame = known.every(
      ({ path, value }) => valueAt(edited, path) === substitutions.get(value as string),
    );
    if (!isSame) {
      return known.reduce(
        (said, { path, value }) => withValue(said, path, substitutions.get(value as string)),
        truth,
      );
    }
    for (const { path, value } of words) {
      const said = valueAt(edited, path);
      if (typeof said === 'string' && said !== value) substitutions.set(value as string, said);
    }
    adversary.setSubstitutions(active, substitutions);
    return edited;
  };
  const broadcast = mixString(mix(world.eventIndex, event.from), typeOf(event.payload));
  const forger = seededForger(world, event, mix(world.draws.streams.faults, broadcast));
  return alterationBy(forger, event, 'equivocate', [[edit]]);
}

function seededForger(world: World, { from }: PendingEvent, seed: number): Forger {
  const rng = new Rng(seed);
  return new Forger(world, from, (bound) => rng.below(bound));
}

function lie(world: World, event: PendingEvent, how: BehaviourName, said: Alteration): LieFault {
  return { kind: 'lie', how, message: eventIdentity(world, event), ...said };
}
