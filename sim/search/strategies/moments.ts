/** Learns during a run what each kind of event means to the request that it belongs to. */
import { EventKind, mix } from '../../engine/index.ts';
import type { AnyMessage, PendingEvent, World } from '../../engine/index.ts';
import { kindOf } from './aimer.ts';

/**
 * - `write`: a request that changes data arrives.
 * - `written`: its reply arrives, a disk completes a write, or a datagram has waited for that.
 * - `midway`: a reply arrives, on which its receiver goes on to write.
 * - `reply`: any other reply arrives.
 */
export type Role = 'write' | 'written' | 'midway' | 'reply' | 'other';

/** The microsecond before the events of one kind. */
export interface Moment {
  readonly role: Role;
  times: number;
  /** How often a write has followed it. */
  writes: number;
  lastUs: number;
  /** The faults that have been aimed at it. */
  strikes: number;
}

export const roleOf = ({ role, times, writes }: Moment): Role =>
  writes > 0 && 2 * writes >= times ? 'midway' : role;

/** A request that arrives this soon after a reply to its sender continues the same work. */
const SAME_WORK_US = 100_000;
/** Beyond this many kinds, as with ids in the types of messages, all further ones count as one. */
const MOST_KINDS = 200;
/** A program that never rests has one endless task, whose steps must repeat. */
const MOST_STEPS = 6;
const NO_REQUEST = ['Connect', 'End', 'Reset', 'KeepAlive', 'Window'];

interface Request {
  readonly kind: number;
  readonly isWrite: boolean;
  /** The number of replies that have led to it, which tells equal statements of a task apart. */
  readonly step: number;
}

export class Moments {
  readonly all = new Map<number, Moment>();
  /** By node: the last one to which it has written. */
  readonly callees = new Map<number, number>();
  private readonly isWrite: (message: AnyMessage) => boolean;
  /** By connection: the request that has arrived, and whose reply has not. */
  private readonly unanswered = new Map<string, Request>();
  /** By node: the last reply that it got. */
  private readonly replies = new Map<number, { moment: Moment; atUs: number; step: number }>();
  /** By node: the kind of its last message or timer. */
  private readonly inputs = new Map<number, number>();
  /** By node: the number of its disk's last event. */
  private readonly syncs = new Map<number, number>();

  constructor(isWrite: (message: AnyMessage) => boolean = () => true) {
    this.isWrite = isWrite;
  }

  before(world: World, event: PendingEvent): Moment {
    const asked = this.requestIn(world, event);
    const answered = this.answeredBy(event);
    const { kind = 0, step = 0 } = asked ?? answered ?? {};
    const isDisk = event.kind === EventKind.disk;
    const input = isDisk ? (this.inputs.get(event.actor) ?? 0) : kind;
    const own = mix(mix(kindOf(world, event), input), step);
    const key = this.all.has(own) || this.all.size < MOST_KINDS ? own : 0;
    const isWritten = isDisk || answered?.isWrite === true || this.isPromise(event);
    const role = isWritten ? 'written' : answered ? 'reply' : asked?.isWrite ? 'write' : 'other';
    const moment = this.all.get(key) ?? {
      role,
      times: 0,
      writes: 0,
      lastUs: -Infinity,
      strikes: 0,
    };
    this.all.set(key, moment);
    return moment;
  }

  /** Call it just before the event is performed. */
  learn(world: World, event: PendingEvent): Moment {
    const moment = this.before(world, event);
    moment.times = moment.times + 1;
    moment.lastUs = event.at;
    const asked = this.requestIn(world, event);
    const answered = this.answeredBy(event);
    if (event.kind === EventKind.disk) this.syncs.set(event.actor, world.eventIndex + 1);
    else this.inputs.set(event.actor, kindOf(world, event));
    const key = messageOf(event)?.stream?.key ?? '';
    if (answered !== undefined) {
      this.unanswered.delete(key);
      this.replies.set(event.actor, { moment, atUs: event.at, step: answered.step });
    }
    if (asked === undefined) return moment;
    this.unanswered.set(key, asked);
    if (!asked.isWrite) return moment;
    this.callees.set(event.from, event.actor);
    const cause = this.causeOf(event);
    if (cause !== undefined) cause.moment.writes++;
    return moment;
  }

  isCaller(node: number): boolean {
    return this.callees.has(node);
  }

  /** After a fault, a disk write may belong to the start of its program. */
  interrupt(): void {
    this.inputs.clear();
    this.replies.clear();
  }

  private isPromise(event: PendingEvent): boolean {
    return this.syncs.get(event.from) === event.cause && messageOf(event)?.stream === undefined;
  }

  private causeOf({ from, at }: PendingEvent) {
    const reply = this.replies.get(from);
    return reply !== undefined && at - reply.atUs < SAME_WORK_US ? reply : undefined;
  }

  private requestIn(world: World, event: PendingEvent): Request | undefined {
    const message = messageOf(event);
    if (message?.stream?.up !== true || NO_REQUEST.includes(message.type)) return undefined;
    const step = ((this.causeOf(event)?.step ?? -1) + 1) % MOST_STEPS;
    return { kind: kindOf(world, event), isWrite: this.isWrite(message), step };
  }

  private answeredBy(event: PendingEvent): Request | undefined {
    const { stream, type = '' } = messageOf(event) ?? {};
    const isData = stream?.up === false && !NO_REQUEST.includes(type);
    return isData ? this.unanswered.get(stream.key) : undefined;
  }
}

const messageOf = ({ kind, payload }: PendingEvent) =>
  kind === EventKind.message ? (payload as AnyMessage) : undefined;
