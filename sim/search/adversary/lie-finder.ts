/**
 * Finds something for a Byzantine node to say: a true message of any attempt, edited and signed.
 */
import { mix, mixString, type AnyMessage } from '../../engine/index.ts';
import { anyEdit, EDITS, Forger, signatureOf, signedAs } from '../../faults/index.ts';
import { SeenParts, type Part } from '../../faults/index.ts';
import type { Dice } from '../attack/dice.ts';
import { FLAWS, triedLie, type Draft, type TriedLie } from './forgery.ts';
import type { Position } from './position.ts';

/** The most drafts until one has an effect, and then in search of a rarer effect. */
const TRIES = 8;
const VARIANTS = 16;
/** Where a draft comes from: what the receiver has just heard, other attempts, or this one. */
const SOURCES = ['heard', 'library', 'library', 'said'] as const;
/** Many a true message is a lie as it stands, in another attempt or from another node. */
const EDIT_COUNTS = [0, 0, 1, 1, 2];
const EDITS_OF_SAME = [1, 1, 2];
/** A receiver mostly heeds messages of its own epoch or the next. */
const EPOCH_OFFSETS = [0, 0, 0, 1, 1, -1];
const RECENT_MESSAGES = 10;

const PERCENT = {
  /**
   * A variant of a message starts from it, or else from the library, which changes more at once.
   */
  fromSame: 40,
  /** A draft must fit the moment, while old fields are what makes it a lie. */
  recentDraft: 75,
  recentDonor: 40,
  /** Evidence of other attempts can seldom be signed, so most donors are of this one. */
  libraryDonor: 25,
  /** A trial fixes the signatures afterwards, so most edits need only change the content. */
  anyEdit: 10,
  /** Another node's message keeps its signature, in case the receiver counts it for the sender. */
  relay: 10,
  /** It is enough that the receiver notes the lie. Most such lies never matter. */
  silent: 10,
  /**
   * A quorum may lack the votes of several Byzantine nodes, and the first of these is only noted.
   */
  silentWithAllies: 60,
};

/**
 * A kind of draft is always tried while one in `hit` succeeds, and never less than one in `floor`.
 */
const PATIENCE = { first: 4, hit: 8, floor: 32 };
const MOST_TALLIES = 50_000;

type Source = (typeof SOURCES)[number] | 'truth';

/** The sender and receiver of a lie. */
interface Target extends Pick<Draft, 'to' | 'mayBeSilent'> {
  readonly from: number;
  readonly position: Position;
  /** That of the receiver. */
  readonly epoch: number;
}

export interface Lie {
  readonly message: AnyMessage;
  readonly effect: number;
}

interface Tally {
  tries: number;
  hits: number;
}

export class LieFinder {
  /** Most drafts are of no use to a given receiver at a given moment. These learn which. */
  private readonly tallies = new Map<number, Tally>();

  /** A message that has an effect on `to`, or null. With `truth`, it has the type of that. */
  find(position: Position, from: number, to: number, truth?: AnyMessage): Lie | null {
    const { knowledge } = position;
    const silentShare = position.liarIds.length > 1 ? PERCENT.silentWithAllies : PERCENT.silent;
    const mayBeSilent = knowledge.dice.percent(silentShare);
    const target = { position, from, to, epoch: position.epochOf(to), mayBeSilent };
    const first = this.firstLie(target, truth);
    if (first === null) return null;
    const lie = this.rarestVariant(target, first);
    knowledge.countEffect(lie.effect);
    position.newEffects.push(lie.effect);
    return lie;
  }

  /**
   * Delivers a lie. The other Byzantine nodes say the same in their own names, if the receiver
   * notes it.
   */
  tell(position: Position, first: number, to: number, lie: AnyMessage): void {
    const { world } = position;
    position.lie(first, to, lie);
    for (const from of world.origin.liars) {
      if (from === first || world.isOver) continue;
      const forger = forgerOf(position, from, lie);
      const author = authorOf(position, lie, world.node(first).id);
      if (author === undefined) continue;
      const message = signedAs(forger, lie, author);
      const tried = triedLie(position, { forger, to, message, flaw: 'missing', mayBeSilent: true });
      if (tried !== null) position.lie(from, to, tried.message);
    }
  }

  private firstLie(target: Target, truth?: AnyMessage): Lie | null {
    const { position, from, to, epoch, mayBeSilent } = target;
    const { dice } = position.knowledge;
    for (let left = TRIES; left > 0; left--) {
      const source = truth === undefined ? dice.oneOf(SOURCES) : 'truth';
      const model = truth === undefined ? modelFrom(target, source) : modelLike(target, truth);
      if (model === undefined) continue;
      const type = mixString(mix(Number(mayBeSilent), Number(truth === undefined)), model.type);
      const tallies = [
        this.tallyOf(mix(mix(mix(type, from), to), epoch)),
        this.tallyOf(mixString(mix(type, position.lastKinds[to] ?? 0), source)),
      ];
      if (!tallies.every((tally) => isWorthTrying(tally, dice))) continue;
      const lie = lieFrom(target, model, dice.oneOf(model === truth ? EDITS_OF_SAME : EDIT_COUNTS));
      for (const tally of tallies) count(tally, lie !== null);
      if (lie !== null) return lie;
    }
    return null;
  }

  /**
   * A receiver seldom heeds a Byzantine node, and the first lie that it heeds is mostly harmless.
   */
  private rarestVariant(target: Target, first: Lie): Lie {
    const { knowledge } = target.position;
    const { dice } = knowledge;
    const tally = this.tallyOf(first.effect);
    let best = first;
    for (let left = VARIANTS; left > 0; left--) {
      if (!isWorthTrying(tally, dice)) continue;
      const model = modelLike(target, best.message);
      const lie = lieFrom(
        target,
        model,
        dice.oneOf(model === best.message ? EDITS_OF_SAME : EDIT_COUNTS),
      );
      const isRarer =
        lie !== null && knowledge.liesWith(lie.effect) < knowledge.liesWith(best.effect);
      count(tally, lie !== null && lie.effect !== first.effect);
      if (isRarer) best = lie;
    }
    return best;
  }

  private tallyOf(key: number): Tally {
    let tally = this.tallies.get(key);
    if (tally === undefined) {
      tally = { tries: 0, hits: 0 };
      if (this.tallies.size < MOST_TALLIES) this.tallies.set(key, tally);
    }
    return tally;
  }
}

function isWorthTrying({ tries, hits }: Tally, dice: Dice): boolean {
  return dice.below(tries + 1) <= PATIENCE.first + PATIENCE.hit * hits + tries / PATIENCE.floor;
}

function count(tally: Tally, isHit: boolean): void {
  tally.tries++;
  if (isHit) tally.hits++;
}

function lieFrom(target: Target, model: AnyMessage, edits: number): Lie | null {
  const { position, from, to, mayBeSilent } = target;
  const message = draftOf(target, model, edits);
  const flaw = position.knowledge.dice.oneOf(FLAWS);
  const forger = forgerOf(position, from, model);
  const tried = triedLie(position, { forger, to, message, flaw, mayBeSilent });
  return tried && { message: tried.message, effect: effectOf(target, tried) };
}

/**
 * A hash of what the receiver assigns, and of how the lie and its answer depart from its values.
 */
function effectOf({ position, to }: Target, { message, trial }: TriedLie): number {
  const { world, knowledge } = position;
  const state = world.node(to).state ?? {};
  const [answer] = trial.sent;
  if (answer === undefined) return mixString(0, message.type);
  let hash = Number(world.correctNodes.some(({ index }) => position.decidedBy(index) > 0));
  for (const field of trial.assigned) hash = mixString(hash, field);
  for (const one of [message, answer]) {
    hash = mix(mixString(hash, one.type), knowledge.conflicts.departuresOf(one, state));
  }
  return hash;
}

function modelLike({ position, from, epoch }: Target, message: AnyMessage): AnyMessage {
  if (position.knowledge.dice.percent(PERCENT.fromSame)) return message;
  return ofAnyAttempt(position, from, epoch, message.type) ?? message;
}

function modelFrom({ position, from, to, epoch }: Target, source: Source): AnyMessage | undefined {
  if (source === 'heard') return position.knowledge.dice.anyOf(position.heard[to] ?? []);
  if (source === 'library') return ofAnyAttempt(position, from, epoch);
  return ofThisAttempt(position, PERCENT.recentDraft);
}

function draftOf({ position, from, to, epoch }: Target, model: Part, edits: number): Part {
  const { dice } = position.knowledge;
  const author = authorOf(position, model);
  const isRelayed = author === undefined || dice.percent(PERCENT.relay);
  let draft = isRelayed ? model : signedAs(forgerOf(position, from), model, author);
  for (let left = edits; left > 0; left--) {
    const donor = dice.percent(PERCENT.libraryDonor)
      ? ofAnyAttempt(position, dice.below(position.world.nodes.length), epoch)
      : ofThisAttempt(position, PERCENT.recentDonor);
    const edit = dice.percent(PERCENT.anyEdit) ? anyEdit : EDITS.splice;
    draft = edit(forgerOf(position, from, donor), draft, to);
  }
  return draft;
}

/** It has seen only one message, so that an edit takes from that. */
function forgerOf({ world, knowledge }: Position, node: number, donor?: AnyMessage): Forger {
  const seen = new SeenParts();
  if (donor !== undefined) seen.add(donor);
  return new Forger(world.origin.world, node, (bound) => knowledge.dice.below(bound), seen);
}

/** The node that has signed a message. Undefined if a client has. */
function authorOf(position: Position, message: Part, ifUnsigned?: string): string | undefined {
  const signature = signatureOf(message);
  if (signature === undefined) return ifUnsigned;
  return position.isOfNode(signature) ? signature.signer : undefined;
}

function ofAnyAttempt(
  position: Position,
  node: number,
  epoch: number,
  type?: string,
): AnyMessage | undefined {
  const { library, dice } = position.knowledge;
  return library.draw(node, epoch + dice.oneOf(EPOCH_OFFSETS), dice, type);
}

function ofThisAttempt({ said, knowledge }: Position, recentShare: number): AnyMessage | undefined {
  const { dice } = knowledge;
  const span = dice.percent(recentShare) ? Math.min(RECENT_MESSAGES, said.length) : said.length;
  return said[said.length - 1 - dice.below(span)];
}
