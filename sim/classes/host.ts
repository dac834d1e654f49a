/** The `host` of one node: its messages, calls and writes. */
import { contentHash, hex32, type Effects, type NodeId, type Plain } from '../engine/index.ts';
import type { HitEffects } from '../engine/index.ts';
import { asHost, type Timer, type Timers } from '../programs/node/index.ts';
import { currentFrames, UNHANDLED_TIMEOUT } from './errors.ts';
import { bodyOf, envelopeOf, replyTo, typeOf, type Envelope } from './messages.ts';
import type { Output, Start } from './step.ts';
import type { SimulatedHost } from './types.ts';
import { restored, stored, type Builtins } from './values.ts';
import { FAILED_WRITE, type OpenWork } from './work.ts';

const DEFAULT_TIMEOUT_MS = 1000;
/** The code of the error with which a write fails. */
export const WRITE_ERROR = 'EIO';

export type Signer = Pick<Effects<Envelope, string>, 'sign' | 'verify' | 'diskRefusal'> &
  HitEffects;

/** The node, as its host needs it. */
export interface Owner {
  readonly builtins: Builtins;
  readonly timers: Timers;
  readonly work: OpenWork;
  emit(output: Output): void;
  /** The result of `make`, which a replay takes from the record. An error is the user's mistake. */
  recorded<Result extends Plain>(what: string, make: (signer: Signer) => Result): Result;
  /** `stored(value, old)`, which a replay compares with the record. */
  copied(what: string, value: unknown, old?: Plain): Plain;
}

type Reject = (error: Error) => void;

interface Call {
  readonly timer: Timer;
  readonly resolve: (reply: never) => void;
}

export class HostPorts {
  readonly host: SimulatedHost;
  private readonly owner: Owner;
  private readonly start: Start;
  private readonly calls = new Map<string, Call>();
  /** How many calls with each receiver and content it has made. */
  private readonly counts = new Map<string, number>();
  /** What resumes each open write, in order. Null for a synchronous one. */
  readonly writes: ((() => void) | null)[] = [];
  /** What resumes each open read, in order. */
  private readonly reads: (() => void)[] = [];
  hasFailedWrite = false;
  /** The class has got the error of a write in its latest tick. */
  hasJustFailed = false;
  hasTimedOut = false;
  /** The stack of a call takes longer than the event, so only a replay of a failure collects it. */
  keepsStacks = false;
  private disk: Plain;
  /** The last message or reply of each type. */
  private readonly lastSent = new Map<string, Plain>();

  constructor(owner: Owner, start: Start) {
    this.owner = owner;
    this.start = start;
    this.disk = start.disk;
    const { builtins } = owner;
    const peers = start.nodes.filter((node) => node !== start.id);
    this.host = {
      id: start.id,
      peers: restored(peers, builtins) as string[],
      nodes: restored(start.nodes, builtins) as string[],
      isRestart: start.incarnation > 0,
      options: restored(start.options, builtins) as object,
      send: (to, message) => {
        const envelope = envelopeOf(this.bodyFor('host.send', to, message));
        owner.emit({ kind: 'send', to, envelope });
      },
      call: (to, message, timeoutMs = DEFAULT_TIMEOUT_MS) => this.call(to, message, timeoutMs),
      disk: {
        read: () => restored(this.disk, builtins),
        readAsync: () => new builtins.Promise((resolve) => this.read(resolve)),
        write: (value) =>
          new builtins.Promise((resolve, reject) => {
            const error = this.write(value, resolve);
            if (error !== null) owner.work.add(FAILED_WRITE, () => reject(this.delivered(error)));
          }),
        writeSync: (value) => {
          const error = this.write(value, null);
          if (error !== null) throw this.delivered(error);
        },
      },
      sign: (payload) => ({
        ...this.withSigner('host.sign', payload, (signer, plain) => signer.sign(plain)),
      }),
      verify: (signature, payload) =>
        typeof signature?.signer === 'string' &&
        this.withSigner('host.verify', payload, (signer, plain) => signer.verify(signature, plain)),
    };
  }

  readonly onTimeout = (key: string, text: string, frames: string, reject: Reject): void => {
    this.calls.delete(key);
    this.hasTimedOut = true;
    const error = systemError('ETIMEDOUT', text);
    if (frames !== '') error.stack = `Error: ${text}${UNHANDLED_TIMEOUT}${frames}`;
    reject(error);
  };

  /** Ignores a reply that is late, repeated, or meant for an earlier incarnation. */
  takeReply(from: NodeId, envelope: Envelope): void {
    const key = `${from} ${envelope.$reply}`;
    const call = this.calls.get(key);
    if (call === undefined) return;
    this.calls.delete(key);
    call.timer.close();
    call.resolve(restored(bodyOf(envelope), this.owner.builtins) as never);
  }

  reply(to: NodeId, request: Envelope, value: unknown): void {
    const body = this.copyToSend('receive', `reply to ${request.type}`, value);
    this.owner.emit({ kind: 'send', to, envelope: replyTo(request, body) });
  }

  /** A run keeps all its messages, so each shares its unchanged parts with the last of its type. */
  private copyToSend(what: string, type: string, value: unknown): Plain {
    const body = this.owner.copied(what, value, this.lastSent.get(type));
    this.lastSent.set(type, body);
    return body;
  }

  private call(to: NodeId, message: unknown, timeoutMs: number): Promise<never> {
    const { owner, counts } = this;
    const body = this.bodyFor('host.call', to, message);
    // A call is named by its content, so that it keeps its name when a shrink removes others.
    const content = owner.recorded('host.call', () => {
      if (!(timeoutMs > 0 && timeoutMs < Infinity)) {
        throw new Error('the third argument must be a timeout in milliseconds');
      }
      return hex32(contentHash([body]));
    });
    const count = (counts.get(to + content) ?? 0) + 1;
    counts.set(to + content, count);
    const envelope = owner.recorded('host.call', () =>
      envelopeOf(body, `${content}.${this.start.incarnation}.${count}`),
    );
    owner.emit({ kind: 'send', to, envelope });
    return new owner.builtins.Promise((resolve, reject) => {
      const key = `${to} ${envelope.$call}`;
      const text = `host.call: ${to} has not answered ${envelope.type} within ${timeoutMs} ms`;
      const given = [key, text, this.keepsStacks ? currentFrames() : '', reject];
      const timer = owner.timers.set(this.onTimeout as () => void, timeoutMs, given);
      this.calls.set(key, { timer, resolve });
    });
  }

  private bodyFor(what: string, to: NodeId, message: unknown): Plain {
    const { nodes } = this.start;
    const type = this.owner.recorded(what, () => {
      if (!nodes.includes(to)) {
        throw new Error(
          `there is no node ${JSON.stringify(to)}; the nodes are ${nodes.join(', ')}`,
        );
      }
      if (message === undefined) throw new Error('the message is undefined');
      return typeOf(message);
    });
    return this.copyToSend(what, type, message);
  }

  /** Reads end in order, as on one connection to a store. */
  private read(resolve: (value: unknown) => void): void {
    const { owner, reads, disk } = this;
    reads.push(() => resolve(restored(disk, owner.builtins)));
    owner.work.add('disk.readAsync', () => reads.shift()?.());
  }

  /** Returns the error of a disk that fails. A full one only makes the write wait. */
  private write(value: unknown, resume: (() => void) | null): Error | null {
    if (this.owner.recorded('host.disk.write', refusesWrite)) {
      this.hasFailedWrite = true;
      return systemError(WRITE_ERROR, `${WRITE_ERROR}: i/o error, write`);
    }
    this.disk = this.owner.copied('host.disk.write', value ?? null, this.disk);
    this.writes.push(resume);
    this.owner.emit({ kind: 'write', value: this.disk, barrier: resume === null });
    return null;
  }

  private delivered(error: Error): Error {
    this.hasJustFailed = true;
    return error;
  }

  private withSigner<Result extends Plain>(
    what: string,
    payload: unknown,
    use: (signer: Signer, payload: Plain) => Result,
  ): Result {
    return this.owner.recorded(what, (signer) => {
      const plain = stored(payload);
      return asHost(() => use(signer, plain));
    });
  }
}

/** It has no frames, which take long to collect. */
function systemError(code: string, text: string): Error {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  const error = Object.assign(new Error(text), { code });
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}

function refusesWrite(signer: Signer): boolean {
  const isFailing = signer.diskRefusal?.() === 'failing';
  if (isFailing) signer.noteHit?.('failing');
  return isFailing;
}
