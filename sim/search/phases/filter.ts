/** Selects, by type, sender and receiver, which messages a phase holds back or forges. */
import { EventKind, finish, kindNames, mix, mixString, valueOf } from '../../engine/index.ts';
import type { AnyMessage, PendingEvent } from '../../engine/index.ts';
import { liesAbout } from '../../faults/index.ts';
import type { Settings } from './settings.ts';

/** Most rules select receivers, because then only some nodes learn of a broadcast. */
const BY_SENDER_ONE_IN = 4;
/** A rule holds back a little more than half, so that a quorum is often just missed. */
const HELD_OF_FIVE = 3;
/** A lie to all tests validation, and a lie to some is equivocation. */
const LIE_TO_ALL_ONE_IN = 2;
const HEARS_LIE_ONE_IN = 2;

export class Filter {
  readonly isolated: ReadonlySet<number>;
  /** While set, only isolation holds messages back. */
  isLenient = false;
  private readonly settings: Settings;
  private readonly nodes: number;
  private readonly salt: number;

  constructor(settings: Settings, salt: number, nodes: number, isolated: readonly number[]) {
    this.settings = settings;
    this.salt = salt;
    this.nodes = nodes;
    this.isolated = new Set(isolated);
  }

  holds(event: PendingEvent): boolean {
    const { settings, isolated, salt, nodes } = this;
    const { kind, from, actor, id } = event;
    const isAcross = isolated.has(from) !== isolated.has(actor);
    if (kind === EventKind.message && isAcross) return true;
    if (this.isLenient || kind === EventKind.disk) return false;
    if (valueOf(mix(~salt, id), 100) < settings.stray) return true;
    if (kind === EventKind.request) return false;
    const rule = ruleFor(salt, event);
    if (valueOf(rule, 100) >= settings.byType) return false;
    const isBySender = from >= 0 && from < nodes && valueOf(mix(rule, -1), BY_SENDER_ONE_IN) === 0;
    return valueOf(mix(rule, isBySender ? from : actor), 5) < HELD_OF_FIVE;
  }
}

/**
 * The index of the lie for a Byzantine node's message, or -1. For a given salt, each message type
 * gets one kind of lie, sent to all receivers or always to the same half.
 */
export function lieFor({ lying }: Settings, salt: number, event: PendingEvent): number {
  const rule = ruleFor(salt, event);
  if (valueOf(rule, 100) >= lying) return -1;
  const isForAll = valueOf(mix(rule, -1), LIE_TO_ALL_ONE_IN) === 0;
  const hears = isForAll || valueOf(mix(salt, event.actor), HEARS_LIE_ONE_IN) === 0;
  return hears ? valueOf(mix(rule, -2), liesAbout) : -1;
}

/** Requests, responses and disk writes each count as one type. */
export function typeOf({ kind, payload }: PendingEvent): string {
  return kind === EventKind.message ? (payload as AnyMessage).type : (kindNames[kind] as string);
}

function ruleFor(salt: number, event: PendingEvent): number {
  return finish(mixString(salt, typeOf(event)));
}
