/** Performs one lie: finds a message in flight by its name and alters it. */
import {
  isEqual,
  contentHash,
  describeMessage,
  EventKind,
  eventIdentity,
} from '../../engine/index.ts';
import { eventLabel, eventStem, findPending, noteHit } from '../../engine/index.ts';
import { BORROWED_LIE, MALFORMED_LIE } from '../../engine/index.ts';
import type { AnyMessage, Payload, PendingEvent, World } from '../../engine/index.ts';
import type { WithClassDetails } from '../../engine/index.ts';
import type { LieFault } from '../fault.ts';
import { findMessage } from '../effects/one-message.ts';
import type { Performed } from '../performed.ts';
import { adversaryOf } from './adversary.ts';
import { logForgery } from './forged.ts';
import { delay, type ByzantineAdversary } from './state.ts';
import { resigned, withoutGuessedTags } from './signatures.ts';
import { signedWithKeys, slotsIn, type Link } from './signing.ts';
import { isAlterable, isSignature, typeOf, valueAt, withValue } from './structure.ts';

const REJECTED = '`isWellFormed` rejects it';

/**
 * Marks the sender as Byzantine. Does nothing if the message is not in flight or would not change.
 */
export function performLie(world: World, fault: LieFault): Performed {
  const performed = tell(world, fault);
  // A message's name begins with its link, as in `n2<-n1 Prepare`.
  const [, sender = ''] = /<-(\S+)/.exec(fault.message) ?? [];
  if (!('skipped' in performed.done)) noteHit(world, 'lie', sender);
  return performed;
}

function tell(world: World, fault: LieFault): Performed {
  const link = fault.message.split('<-').map((name) => world.nodeIds.indexOf(name));
  const [to = -1, sender = -1] = link;
  if (to >= 0 && sender >= 0 && fault.instead !== undefined)
    return makeUp(world, sender, to, fault);
  const event = messageOf(world, fault.message);
  if (event === null) return skipped(fault, 'it is not on its way');
  const { from } = event;
  if (from < 0 || from >= world.nodes.length) return skipped(fault, 'no node has sent it');
  const adversary = adversaryOf(world);
  const { silence, byUs, also } = fault;
  const truth = wordsOf(world, event, event.payload);
  const message = eventIdentity(world, event);
  const done = { ...fault, message, truth };
  if (silence === true) {
    adversary.mark(from);
    world.schedule.remove(event);
    return { done, undo: null };
  }
  if (byUs !== undefined) {
    adversary.mark(from);
    delay(world, event, byUs);
    return { done, undo: null };
  }
  const altered = saidInstead(world, adversary, event, fault);
  if (altered === null) return skipped(fault, 'it has no such field');
  const draft = altersSignature(event, fault) ? altered : signed(world, from, event.actor, altered);
  // Such a lie always gets new signatures.
  const content = world.protocol.isClass ? altered : draft;
  if (isEqual(content, event.payload)) return skipped(fault, 'it says nothing else');
  if (isRejected(world, draft)) return skipped(fault, REJECTED);
  adversary.mark(from);
  if (also !== true) world.schedule.remove(event);
  const said = opened(world, from, draft, fault, event.payload);
  say(world, event, said);
  logForgery(world, from, event.payload, said);
  const told = wordsOf(world, event, said);
  const [type, was] = [typeOf(said), typeOf(event.payload)];
  return { done: { ...done, told, ...(type === was ? {} : { as: type }) }, undo: null };
}

/** A lie that names only a link, `n2<-n1`, is a further message and replaces none. */
function makeUp(world: World, from: number, to: number, fault: LieFault): Performed {
  const { schedule, now, eventIndex, protocol } = world;
  const as = typeOf(fault.instead as Payload);
  if (!Object.hasOwn(protocol.onMessage, as)) return skipped(fault, 'no message has this type');
  const adversary = adversaryOf(world);
  adversary.mark(from);
  const draft = saidInstead(world, adversary, { payload: fault.instead as Payload, from }, fault);
  const lie = protocol.isClass ? signed(world, from, to, draft) : draft;
  if (isRejected(world, lie)) return skipped(fault, REJECTED);
  const said = opened(world, from, lie, fault, null);
  const event = schedule.add(EventKind.message, now, to, from, said, '', '', eventIndex);
  return { done: { ...fault, as, told: wordsOf(world, event, said) }, undo: null };
}

function isRejected({ protocol }: World, lie: Payload): boolean {
  return (protocol as WithClassDetails).parser?.accepts(lie as object) === false;
}

/** The altered payload, or null if the field is missing or has the wrong type. */
function saidInstead(
  world: World,
  adversary: ByzantineAdversary,
  { payload, from }: Pick<PendingEvent, 'payload' | 'from'>,
  { field = '', add, value, instead }: LieFault,
): Payload | null {
  const signers = { memory: adversary.memory, owned: adversary.keysOf(world, from) };
  const renewed = (lie: Payload, path = ''): Payload =>
    world.protocol.isClass
      ? withoutGuessedTags(signers, lie)
      : resigned(world, signers, payload, lie, path);
  if (instead !== undefined) return renewed(instead as Payload);
  const was = valueAt(payload, field);
  if (was === undefined) return null;
  const next = add === undefined ? value : typeof was === 'number' ? was + add : undefined;
  if (next === undefined) return null;
  return renewed(withValue(payload, field, next), field);
}

/** Such a lie is meant to carry an invalid signature. */
function altersSignature({ payload }: PendingEvent, { field }: LieFault): boolean {
  const path = field?.split('.') ?? [];
  return path.some((_, i) => isSignature(valueAt(payload, path.slice(0, i + 1).join('.'))));
}

function signed(world: World, from: number, to: number, altered: Payload): Payload {
  const { memory, openSignatures } = adversaryOf(world);
  const link: Link = {
    from,
    to,
    // A tag that the lie spells out itself stays as it is.
    isMeant: (one) => memory.signedBy(one) !== undefined || openSignatures?.has(one) === true,
    onSigned: (made, content) => memory.signed(made, content),
  };
  return signedWithKeys(world, link, altered as AnyMessage);
}

/** The lie as it is sent. `truth` is null if it is a further message. */
function opened(
  world: World,
  from: number,
  draft: Payload,
  { lacks, spoils, borrowed }: LieFault,
  truth: Payload | null,
): Payload {
  const adversary = adversaryOf(world);
  const { openSignatures, ledger } = adversary;
  const name = `the ${typeOf(draft)} of ${world.nodeIds[from]}`;
  if (lacks !== undefined && (world.protocol as WithClassDetails).parser === undefined) {
    adversary.doubtfulLie = { code: MALFORMED_LIE, text: `${name} without ${lacks}` };
  } else if (borrowed === 'warns') {
    adversary.doubtfulLie ??= { code: BORROWED_LIE, text: `${name} from another run` };
  }
  if (openSignatures === null) return draft;
  adversary.latestLie = `a false ${typeOf(draft)} of ${world.nodeIds[from]}`;
  const lie = { ...openSignatures.opened(world, draft, adversary.keysOf(world, from)) } as Payload;
  const signatures = slotsIn(lie as object).map(({ signature }) => signature);
  ledger.told(lie, {
    signatures: signatures.filter((signature) => openSignatures.has(signature)),
    spoiled: spoils === undefined || truth === null ? null : { truth, path: spoils },
  });
  return lie;
}

function say(world: World, { kind, at, actor, from }: PendingEvent, payload: Payload): void {
  const { schedule, now, eventIndex } = world;
  schedule.add(kind, Math.max(at, now), actor, from, payload, '', '', eventIndex);
}

/** Finds the message by identity, as `lose` does, or by label, as schedules do. */
function messageOf(world: World, name: string): PendingEvent | null {
  const isLabel = name.trim().split(/\s+/).length > 2;
  const event = isLabel ? findPending(world, name) : findMessage(world, name);
  return event !== null && isAlterable(event) ? event : null;
}

/** `term=3 prev=4 +2`, plus a short hash that distinguishes similar messages. */
function wordsOf(world: World, event: PendingEvent, payload: Payload): string {
  const hash = (contentHash(payload as object) >>> 0).toString(16).slice(0, 4);
  const { kind } = event;
  const words =
    kind === EventKind.message
      ? describeMessage(world.protocol, payload as AnyMessage)
      : eventLabel(world, { ...event, payload }).slice(eventStem(world, event).length + 1);
  return `${words} #${hash}`.trimStart();
}

function skipped(fault: LieFault, why: string): Performed {
  return { done: { ...fault, skipped: why }, undo: null };
}
