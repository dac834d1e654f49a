/** Requests to JetStream's API, through any server. */
import type { ConsumerInfo, Dates, PubAck } from '../judge/fields.ts';
import type { Config, Moment, Span } from '../judge/history.ts';
import type { State } from '../judge/reads.ts';
import { pick } from './draw.ts';
import { Link, type Frame } from './link.ts';

/** The fields that the client reads, of all kinds of replies. */
export interface Reply extends ConsumerInfo, Dates, PubAck {
  readonly error?: { readonly err_code: number; readonly description: string };
  readonly seq?: number;
  readonly duplicate?: boolean;
  readonly config?: Config;
  readonly state?: State;
  readonly cluster?: {
    readonly leader?: string;
    readonly replicas?: readonly {
      readonly name: string;
      readonly current: boolean;
      readonly lag?: number;
    }[];
  };
  readonly message?: {
    readonly seq: number;
    readonly subject: string;
    readonly data?: string;
    readonly hdrs?: string;
    readonly time: string;
  };
  readonly success?: boolean;
  readonly purged?: number;
  readonly deliver_subject?: string;
}

export const CODE = {
  noConsumer: 10_014,
  noMessage: 10_037,
  tooLarge: 10_054,
  noStream: 10_059,
  wrongSequence: 10_071,
} as const;

export const links: readonly Link[] = (process.env['NATS'] ?? 'nats')
  .split(',')
  .map((host) => new Link(host));
export const isClustered: boolean = links.length > 1;

/** Whether all servers have the features of NATS 2.`minor`. */
export const since = (minor: number): boolean =>
  links.every((link) => link.minor === 0 || link.minor >= minor);

export function anyLink(): Link {
  const link = pick(links);
  return link.isUp ? link : (links.find(({ isUp }) => isUp) ?? link);
}

export const now = (): number => performance.now();
export const TIME_ORIGIN: number = Date.now() - now();

let ids = 0;

/** A request carries its id, so that a report can show the requests that a violation names. */
export const begin = (letter = 'r'): Span => ({
  id: `${letter}${++ids}`,
  began: now(),
  ended: Infinity,
});

export const answered = (span: Span, { host }: Link): Moment => ({
  ...span,
  ended: now(),
  host,
  connections: Link.connections,
});

export const replyIn = (frame?: Frame): Reply | undefined =>
  frame?.status === 0 && frame.body !== '' ? (JSON.parse(frame.body) as Reply) : undefined;

export const send = (
  path: string,
  body?: object,
  id?: string,
  link = anyLink(),
): Promise<Frame | undefined> =>
  link.request(`$JS.API.${path}`, body ? JSON.stringify(body) : '', { Id: id });

export async function ask(
  path: string,
  body?: object,
  link = anyLink(),
): Promise<Reply & { read: Moment }> {
  const span = begin();
  return { ...replyIn(await send(path, body, span.id, link)), read: answered(span, link) };
}
