/**
 * Makes lies of true messages, from this run or from another. The class itself has computed their
 * digests, so each lie is wrong in one thing only. All messages here are flat.
 */
import { isEqual } from '../../../engine/index.ts';
import { hasEvidence } from './claims.ts';
import { isListedStamp, isRecord } from '../flat.ts';
import type { Forger } from '../forger.ts';
import { holdsSignature, isBySigner, signatureOf, type Part } from '../parts.ts';
import { signedAs, withSignature } from './rewrite.ts';
import { pathText, without, type Omission } from './omissions.ts';
import { INVALID_TAG } from '../signatures.ts';
import { isPlace, isSignature, kindOf, ownName } from '../structure.ts';

/** Returns the quoted parts that take the place of some others, which are side by side. */
type Replace = (parts: readonly Part[], path: string) => readonly unknown[];

/** The latest few groups of true parts stand in for false ones; see `trueParts`. */
const TRUE_GROUPS = [0, 1, 2, 3];

export function positionsOf(message: Part): [name: string, value: number][] {
  return Object.entries(message).filter((field): field is [string, number] => isPlace(...field));
}

/** The versions of a message in which one position is another. */
export function movedBy(message: Part, moves: (now: number) => readonly number[]): Part[] {
  return positionsOf(message).flatMap(([name, now]) =>
    moves(now).map((next) => ({ ...message, [name]: next })),
  );
}

/** In how many of their common positions two messages differ. */
export function distance(one: Part, other: Part): number {
  return positionsOf(one).filter(([name, value]) => (other[name] ?? value) !== value).length;
}

/** The message of `author` as the attacker's own, with all that `author` has signed inside it. */
export function takenOver(forger: Forger, message: Part, author: string): Part {
  const renamed = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(renamed);
    if (!isRecord(value) || (signatureOf(value)?.signer ?? author) !== author) return value;
    const record = mapped(value, renamed);
    const isAuthored = value === message || signatureOf(value) !== undefined;
    return isAuthored ? signedAs(forger, record, author) : record;
  };
  return author === forger.self ? message : (renamed(message) as Part);
}

/** The message in the place of `truth`, and with its call. Its evidence moves with it. */
export function inPlaceOf(message: Part, truth: Part): Part {
  const moves = positionsOf(message).filter(([name, was]) => (truth[name] ?? was) !== was);
  const moved = (value: unknown, field: string): unknown => {
    if (Array.isArray(value)) return value.map((item) => moved(item, ''));
    if (isRecord(value)) return mapped(value, moved);
    const move = moves.find(([name, was]) => ownName(name) === ownName(field) && was === value);
    return move === undefined ? value : truth[move[0]];
  };
  const call = Object.entries(truth).filter(([name]) => /^\$(?:call|reply)$/.test(name));
  const ofCall = call.filter(([name]) => name in message);
  return { ...(moved(message, '') as Part), ...Object.fromEntries(ofCall) };
}

/**
 * `truth` with one field of `other`, such as a value without its digest, and `other` with the true
 * evidence of one field.
 */
export function grafts({ labels, self }: Forger, truth: Part, other: Part): Part[] {
  const isContent = (name: string): boolean =>
    !isSignature(truth[name]) && labels.nodeIn(name, truth[name]) === undefined;
  const names = Object.keys(truth).filter(
    (name) => name in other && !isEqual(truth[name], other[name]) && isContent(name),
  );
  const quoting = names.filter((name) => quotedPaths(self, { [name]: truth[name] }).length > 0);
  return [
    ...names.map((name) => ({ ...truth, [name]: other[name] })),
    ...quoting.map((name) => ({ ...other, [name]: truth[name] })),
  ];
}

/**
 * The signatures of others in a borrowed message are invalid. Each version stands in for them in
 * another way, and so gets past a receiver that omits one check. None if it quotes no one.
 */
export function withFalseEvidence(forger: Forger, message: Part): Part[] {
  const { self } = forger;
  if (quotedPaths(self, message).length === 0) return [];
  const withOwnKey = (part: Part): Part => withSignature(part, { signer: self, tag: 0 });
  const asOwn = (part: Part): Part => signedAs(forger, part, signatureOf(part)?.signer ?? self);
  const replacements: Replace[] = [
    (parts) => parts,
    (parts) => parts.map(withOwnKey),
    (parts) => parts.map(asOwn),
    () => [],
    ...TRUE_GROUPS.map(
      (age): Replace =>
        (parts) =>
          trueParts(forger, parts).at(-1 - age) ?? parts,
    ),
  ];
  return replacements.map((replace) => withQuoted(self, message, replace));
}

/** The truth with the evidence at one path spoiled throughout, so no surplus makes up for it. */
export function spoiledVersions(self: string, truth: Part): Omission[] {
  const invalid = (part: Part): Part =>
    withSignature(part, { signer: signatureOf(part)?.signer ?? self, tag: 0 });
  const ways: Replace[] = [
    (parts) => parts.map(invalid),
    (parts) => parts.map(() => parts[0]),
    () => [],
  ];
  const versions = quotedPaths(self, truth).flatMap((spoiled) =>
    ways.map((spoil) => ({
      message: withQuoted(self, truth, (parts, path) =>
        path === spoiled ? spoil(parts, path) : parts,
      ),
      path: pathText(spoiled),
    })),
  );
  // A vote may have a second signature, such as a seal for the block, that is checked only later.
  const own = Object.keys(truth).filter(
    (name) => isSignature(truth[name]) && truth[name].signer === self,
  );
  const unsealed = (own.length > 1 ? own : []).map((name) => ({
    message: { ...truth, [name]: { signer: self, tag: INVALID_TAG } },
    path: pathText(name),
  }));
  return [...versions, ...unsealed].filter(({ message }) => !isEqual(message, truth));
}

/** The message with its evidence spoiled, or replaced by what others have signed elsewhere. */
export function falseEvidence(forger: Forger, truth: Part): Part {
  const spoiled = spoiledVersions(forger.self, truth).map(({ message }) => message);
  return forger.oneOf([...spoiled, ...withFalseEvidence(forger, truth)]) ?? truth;
}

/**
 * Groups of parts with the same fields that others have signed in this run. Those of a group have
 * one type and position, and all or none of them have evidence. A group may be too small.
 */
function trueParts({ seen, self }: Forger, parts: readonly Part[]): Part[][] {
  const [model] = parts;
  if (model === undefined || isSignature(model) || isListedStamp(model)) return [];
  const names = Object.keys(model).filter((name) => parts.every((part) => name in part));
  const groups = new Map<string, Map<string, Part>>();
  for (const part of seen.having(names)) {
    const signer = signatureOf(part)?.signer ?? self;
    if (signer === self) continue;
    const statement = 'type' in model ? part : without(part, 'type');
    const key = [kindOf(statement), positionsOf(part), hasEvidence(part)].join();
    groups.set(key, (groups.get(key) ?? new Map<string, Part>()).set(signer, statement));
  }
  return [...groups.values()].map((bySigner) => [...bySigner.values()].slice(0, parts.length));
}

function quotedPaths(self: string, message: Part): string[] {
  const paths = new Set<string>();
  withQuoted(self, message, (parts, path) => (paths.add(path), parts));
  return [...paths];
}

/** Replaces what others have signed, also inside such a part. A lone part cannot be left out. */
function withQuoted(self: string, message: Part, replace: Replace): Part {
  const isQuoted = (value: unknown): value is Part => (signatureOf(value)?.signer ?? self) !== self;
  const inside = (value: unknown, path: string): unknown => {
    if (!holdsSignature(value) || isSignature(value)) return value;
    if (Array.isArray(value)) return list(value, path);
    const record = value as Part;
    if (!isBySigner(record)) return mapped(record, (item, name) => field(item, `${path}.${name}`));
    const items = list(Object.values(record), path);
    return Object.fromEntries(items.map((item, i) => [keyOf(item, Object.keys(record)[i]), item]));
  };
  const list = (items: readonly unknown[], path: string): unknown[] => {
    const all = items.map((item) => inside(item, path));
    const quoted = all.filter(isQuoted);
    if (quoted.length === 0) return all;
    const others = [...replace(quoted, path)];
    return all.flatMap((item) => (isQuoted(item) ? others.splice(0, 1) : [item]));
  };
  const field = (value: unknown, path: string): unknown => {
    const part = inside(value, path);
    // A bare signature in a field is that of the record around it.
    return isQuoted(part) && !isSignature(part) ? (replace([part], path)[0] ?? part) : part;
  };
  return inside(message, '') as Part;
}

/** A table by signer cannot hold two parts of the attacker, so these keep their keys. */
function keyOf(part: unknown, former = ''): string {
  const { signer = former, tag } = signatureOf(part) ?? {};
  return tag === 0 ? former : signer;
}

function mapped(record: Part, change: (value: unknown, name: string) => unknown): Part {
  return Object.fromEntries(Object.entries(record).map(([name, one]) => [name, change(one, name)]));
}
