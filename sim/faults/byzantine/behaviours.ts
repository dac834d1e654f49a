/** The Byzantine behaviours by name, and how each alters an outgoing message. */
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
  forge: { title: 'impersonates another node without having its key', ppm: OFTEN },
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

/** Behaviours that affect timing or node state, and not the content of messages. */
const WITHOUT_CONTENT = ['silent', 'selective-silence', 'delay', 'amnesia', 'twins', 'collude'];

/** The behaviours that change content, which an untimed search can use. */
const withContent = (Object.keys(behaviours) as BehaviourName[]).filter(
  (name) => !WITHOUT_CONTENT.includes(name) && name !== 'forge' && name !== 'partial-mac',
);

/** Proposes a random fault for a message that a Byzantine node has just sent. */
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

/** The lies that a search chooses from. Plausible ones are listed several times. */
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

/** The number of lies per message that a search can choose from. */
export const liesAbout = searched.length;

/**
 * Lie number `variant` (below `liesAbout`) about a message in flight. It depends only on the world
 * and the number. If the lie does not apply, the message is corrupted or else withheld.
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
 * Gives all targets of one broadcast the same forged message. Values that were substituted earlier
 * are substituted again. Otherwise a new lie adds to the substitutions.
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

/** A string of this length or more is assumed to be a digest or value, and replaced everywhere. */
const WORD = 4;

/** The strings that a lie replaces, with their replacements. Actor names are excluded. */
function wordsOf(
  { leaves, world, labels }: LieContext,
  { field, value, instead }: Alteration,
): [string, string][] {
  return leaves.flatMap(({ path, name, value: was }): [string, string][] => {
    const changed = path === field ? value : undefined;
    const said = instead === undefined ? changed : valueAt(instead, path);
    const isWord = typeof was === 'string' && was.length >= WORD && !world.actorIndex.has(was);
    if (labels.nodeIn(name, was) !== undefined) return [];
    return isWord && typeof said === 'string' && said !== was ? [[was, said]] : [];
  });
}

/** The payload with all substitutions applied, or the same object if none applies. */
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
  const lacks = alteration.instead && missingField(world, alteration.instead as Payload);
  const fault = { kind: 'lie', how, message: eventIdentity(world, event), ...alteration } as const;
  return typeof lacks === 'string' ? { ...fault, lacks } : fault;
}

/** A field that a lie to a class lacks, although all true messages of its type have had it. */
function missingField({ protocol, adversary }: World, said: Payload): string | undefined {
  if (protocol.isClass !== true) return undefined;
  const { memory } = adversary as ByzantineAdversary;
  const truths = memory.ofType(typeOf(said)).map(({ payload }) => payload as object);
  return Object.keys(truths[0] ?? {}).find(
    (name) => !(name in (said as object)) && truths.every((truth) => name in truth),
  );
}

function idOf({ nodeIds }: World, { from }: PendingEvent): string {
  return nodeIds[from] as string;
}
