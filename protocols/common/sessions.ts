/**
 * Client sessions (Ongaro's dissertation, §6.3). Each session holds a client's last applied request
 * and its response, so a duplicate gets the same response and is not applied again. Sessions are
 * part of the replicated state. They expire by the timestamps that leaders write into the log, so
 * all replicas expire them at the same point.
 */
import { finish, hashPlain, mix, mixString } from '../../sim/engine/index.ts';
import type { ClientId, Command, RequestId, Response } from '../../sim/engine/index.ts';
import { SharedMap } from './shared-map.ts';

/** A request as stored in the log. */
export interface LoggedCommand extends RequestId {
  readonly command: Command;
}

/** One client's session. Immutable. A type alias, so that it type-checks as plain data. */
export type Session = {
  readonly client: ClientId;
  readonly sequence: number;
  /** Together with client and sequence, this forms the key; see `idempotencyKey`. */
  readonly operation: string;
  /** Log time of the request, in milliseconds. */
  readonly stampMs: number;
  readonly response: Response;
};

/** A newer request from this client has been applied, so this one's response is gone. */
const superseded: Response = Object.freeze({ type: 'error', code: 'DUPLICATE_REQUEST' });
/** The client used one id for two operations. Retrying cannot help. */
const reused: Response = Object.freeze({ type: 'error', code: 'PERMANENT_FAILURE' });

export class Sessions {
  private byClient: SharedMap<Session>;
  /** No session expires before this log time. */
  private nextExpiryMs = Infinity;
  private readonly windowMs: number;

  constructor(windowMs: number, sessions: readonly Session[] = []) {
    this.windowMs = windowMs;
    this.byClient = new SharedMap(sessions.map((session) => [session.client, session]));
    for (const { stampMs } of sessions) this.expectExpiry(stampMs);
  }

  /** The response to a duplicate or outdated request, or null if the request should be applied. */
  answer(request: LoggedCommand): Response | null {
    const session = this.byClient.get(request.client);
    if (session === undefined || request.sequence > session.sequence) return null;
    if (request.sequence < session.sequence) return superseded;
    return request.command.type === session.operation ? session.response : reused;
  }

  /** Stores the response, replacing the client's previous one. */
  remember(
    { client, sequence, command }: LoggedCommand,
    response: Response,
    stampMs: number,
  ): void {
    const operation = command.type;
    this.byClient.set(client, { client, sequence, operation, stampMs, response });
    this.expectExpiry(stampMs);
  }

  /** Removes the sessions whose last request is older than the window. */
  expire(nowMs: number): void {
    if (nowMs < this.nextExpiryMs) return;
    this.nextExpiryMs = Infinity;
    for (const [client, { stampMs }] of this.byClient.entries()) {
      if (stampMs + this.windowMs <= nowMs) this.byClient.delete(client);
      else this.expectExpiry(stampMs);
    }
  }

  /** Ordered by client. */
  list(): readonly Session[] {
    return this.byClient.sorted().map(([, session]) => session);
  }

  fork(): Sessions {
    const copy = new Sessions(this.windowMs);
    copy.byClient = this.byClient.fork();
    copy.nextExpiryMs = this.nextExpiryMs;
    return copy;
  }

  /** Ignores timestamps, which would distinguish states that behave the same within the window. */
  hash(lane: number): number {
    let sum = 0;
    for (const [client, { sequence, operation, response }] of this.byClient.entries()) {
      const id = mixString(mix(mixString(mix(lane, 1), client), sequence), operation);
      sum = (sum + finish(hashPlain(id, response, lane))) | 0;
    }
    return sum;
  }

  private expectExpiry(stampMs: number): void {
    this.nextExpiryMs = Math.min(this.nextExpiryMs, stampMs + this.windowMs);
  }
}
