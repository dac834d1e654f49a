/** What byzantine nodes do, by name: how each behaviour answers to a message of the liar's. */
import { contentHash, eventIdentity, mix, valueOf } from '../../engine/index.ts';
import type { FaultAction, Payload, PendingEvent, Plain, World } from '../../engine/index.ts';
import type { BehaviourName, LieFault, Alteration } from '../fault.ts';
import { LieContext } from './context.ts';
import { invented, inventions } from './invent.ts';
import type { ByzantineAdversary, Substitutions, ActiveBehaviours } from './state.ts';
import { echo, impersonate, misdate } from './plausible.ts';
import { mixEvidence, repeatEvidence, retype } from './recombine.ts';
import { leavesOf, typeOf, valueAt, withValue } from './structure.ts';

export interface Behaviour {
  /** One sentence, for lists. */
  readonly title: string;
  /** The chance in a million, for each message, where a scenario does not say. */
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
  forge: { title: 'impersonates another node without having its key', ppm: OFTEN },
  'partial-mac': { title: 'sends signatures that half of the others cannot verify', ppm: OFTEN },
  amnesia: { title: 'restarts with an empty disk', ppm: SELDOM },
  twins: { title: 'alternates between two instances with one identity', ppm: OFTEN },
  collude: { title: 'shares keys and forged values with the fault's other nodes', ppm: 0 },
  'lying-view-change': { title: 'omits or invents what it has prepared', ppm: OFTEN },
  'bad-state-transfer': { title: 'sends wrong state in a state transfer', ppm: OFTEN },
  flood: { title: 'sends view or sequence numbers that are far ahead', ppm: SELDOM },
  invent: { title: 'sends messages that only another role may send', ppm: OFTEN },
  own: { title: "sends the forged messages that the protocol defines", ppm: OFTEN },
};

/** Behaviours that show in time or at a node, not in what is said. */
const WITHOUT_CONTENT = ['silent', 'selective-silence', 'delay', 'amnesia', 'twins', 'collude'];

/** The behaviours that say something else: for orders in which time means nothing. */
const withContent = (Object.keys(behaviours) as BehaviourName[]).filter(
  (name) => !WITHOUT_CONTENT.includes(name) && name !== 'forge' && name !== 'partial-mac',
);

/** What liars propose while behaviours are in force: see `Liars.sent`. Every value is a draw. */
export function propose(
  world: World,
  adversary: ByzantineAdversary,
  active: ActiveBehaviours,
  event: PendingEvent,
): FaultAction | null {
  const { fault } = active;
  const stream = mix(world.draws.streams.link(event.from, event.actor), 0x6c696573);
  const draw = (bound: number) => world.draws.draw(stream, world.now, bound);
  const names = fault.behaviours.filter((name) => name !== 'collude');
  if (names.length === 0) names.push('equivocate');
  const name = names[draw(names.length)] as BehaviourName;
  if (draw(1_000_000) >= (fault.ppm ?? behaviours[name].ppm)) return null;
  if (name === 'amnesia') return { kind: 'amnesia', nodes: [idOf(world, event)] };
  if (name === 'twins') return { kind: 'twin', nodes: [idOf(world, event)] };
  const alteration = alterationOf(name, new LieContext(world, adversary, event, draw), active);
  return alteration === null ? null : lie(world, event, name, alteration);
}

type Lie = readonly [how: BehaviourName, make: (context: LieContext) => Alteration | null];

const lieOf = (name: BehaviourName): Lie => [name, (context) => invented(name, context)];
const times = (length: number, one: Lie) => Array.from({ length }, () => one);

/** What a search chooses from. Lies that a correct node may believe stand several times. */
const searched: readonly Lie[] = [
  ...withContent.map(lieOf),
  ...times(4, lieOf('own')),
  ...times(4, lieOf('invent')),
  ...times(5, ['double-vote', echo]),
  ...times(2, ['forge', impersonate]),
  ...times(4, ['stale-certificate', misdate]),
  ...times(3, ['stale-certificate', repeatEvidence]),
  ...times(3, ['stale-certificate', mixEvidence]),
  ...times(2, ['replay', retype]),
];

/** So many different lies a search may choose from about one message. */
export const liesAbout = searched.length;

/**
 * Lie number `variant` (below `liesAbout`) about a message on its way. It is a function of the
 * world and the number: a search decides by choosing it. What cannot be told is silence.
 */
export function lieAbout(
  world: World,
  adversary: ByzantineAdversary,
  event: PendingEvent,
  variant: number,
): LieFault {
  let ordinal = 0;
  const salt = mix(mix(contentHash(event.payload as object), event.cause), variant);
  const draw = (bound: number) => valueOf(mix(salt, ordinal++), bound);
  const context = new LieContext(world, adversary, event, draw);
  for (const [how, make] of [searched[variant] as Lie, lieOf('corrupt')]) {
    const alteration = make(context);
    if (alteration !== null) return lie(world, event, how, alteration);
  }
  return lie(world, event, 'silent', { silence: true });
}

function alterationOf(
  name: BehaviourName,
  context: LieContext,
  active: ActiveBehaviours,
): Alteration | null {
  const isTarget = active.to.includes(context.event.actor);
  switch (name) {
    case 'silent':
      return { silence: true };
    case 'selective-silence':
      return isTarget ? { silence: true } : null;
    case 'delay': {
      const byUs = context.timeToTimeout();
      return byUs === null ? null : { byUs };
    }
    case 'partial-mac':
      return isTarget ? invented(name, context) : null;
    case 'equivocate':
      return isTarget ? equivocation(context, active) : null;
    default:
      return invented(name, context);
  }
}

/**
 * All who hear the other story of one broadcast hear the same. A message about something that the
 * story has words for is told in these; else it adds to the story.
 */
function equivocation(context: LieContext, active: ActiveBehaviours): Alteration | null {
  const { world, adversary, event } = context;
  const { payload, from } = event;
  const known = adversary.broadcast;
  if (known?.payload === payload) return known.alteration(payload);
  const forged = substituted(active.substitutions, payload);
  if (forged !== payload) return { instead: forged as Plain };
  const type = typeOf(payload);
  const isSame =
    known !== null &&
    known.event === world.eventIndex &&
    known.from === from &&
    known.type === type;
  if (isSame) return known.alteration(payload);
  const alteration = inventions.equivocate(context);
  if (alteration === null) return null;
  const { eventIndex } = world;
  adversary.broadcast = {
    event: eventIndex,
    from,
    type,
    payload,
    alteration: context.repeat(alteration),
  };
  adversary.setSubstitutions(
    active,
    new Map([...active.substitutions, ...wordsOf(context, alteration)]),
  );
  return alteration;
}

/** So long a text is taken for a digest or a value, whose every occurrence means the same. */
const WORD = 4;

/** The texts that a lie replaces, and with what; names of nodes and clients are no such words. */
function wordsOf(
  { leaves, world }: LieContext,
  { field, value, instead }: Alteration,
): [string, string][] {
  return leaves.flatMap(({ path, value: was }): [string, string][] => {
    const changed = path === field ? value : undefined;
    const said = instead === undefined ? changed : valueAt(instead, path);
    const isWord = typeof was === 'string' && was.length >= WORD && !world.actorIndex.has(was);
    return isWord && typeof said === 'string' && said !== was ? [[was, said]] : [];
  });
}

/** The payload with every word of the story replaced; itself when it has none. */
function substituted(substitutions: Substitutions, payload: Payload): Payload {
  let forged = payload;
  for (const { path, value } of leavesOf(payload)) {
    const word = typeof value === 'string' ? substitutions.get(value) : undefined;
    if (word !== undefined) forged = withValue(forged, path, word);
  }
  return forged;
}

function lie(
  world: World,
  event: PendingEvent,
  how: BehaviourName,
  alteration: Alteration,
): LieFault {
  return { kind: 'lie', how, message: eventIdentity(world, event), ...alteration };
}

function idOf({ nodeIds }: World, { from }: PendingEvent): string {
  return nodeIds[from] as string;
}
