/** The objects that `finally` gets for the stand-ins. They call `stand-ins/questions.ts`. */
import type { Plain } from '../../engine/index.ts';
import { QuestionError } from './ask.ts';
import { s3View, smtpView, type S3View, type SmtpView } from './mail-and-s3-views.ts';
import { postgresView, type PostgresView } from './postgres-view.ts';

/** Calls a handler of the stand-in, and returns its result. */
export type Ask = (name: string, ...given: Plain[]) => unknown;

type Word = string | number;
type Command<Result> = (...args: Word[]) => Promise<Result>;

/** Every command is a method, as in ioredis. */
interface RedisView {
  /** `call('XLEN', 'events')` */
  readonly call: Command<unknown>;
  readonly get: Command<string | null>;
  readonly hget: Command<string | null>;
  readonly hgetall: Command<Record<string, string>>;
  readonly keys: Command<string[]>;
  readonly lrange: Command<string[]>;
  readonly smembers: Command<string[]>;
  readonly zrange: Command<string[]>;
  readonly exists: Command<number>;
  readonly llen: Command<number>;
  readonly scard: Command<number>;
  readonly zcard: Command<number>;
  readonly ttl: Command<number>;
}

/** A host name does not determine its stand-in, so this type has the members of all of them. */
export type StandInView = PostgresView & S3View & RedisView & SmtpView;

function redisView(ask: Ask): object {
  const call = async (...words: Word[]) => ask('command', ...words.flat().map(String));
  const hgetall = async (key: string) => {
    const list = (await call('hgetall', key)) as string[];
    return Object.fromEntries(list.flatMap((one, i) => (i % 2 === 0 ? [[one, list[i + 1]]] : [])));
  };
  const own: Record<string | symbol, unknown> = { call, hgetall };
  return new Proxy(own, {
    get: (_, name) =>
      name in own || typeof name === 'symbol' || name === 'then'
        ? own[name]
        : (...all: Word[]) => call(name, ...all),
  });
}

/** By the name of the stand-in. */
const views: Readonly<Record<string, (ask: Ask) => object>> = {
  postgres: postgresView,
  redis: redisView,
  s3: s3View,
  smtp: smtpView,
};

export const hasView = (standIn: string): boolean => Object.hasOwn(views, standIn);

export function viewOf(standIn: string, host: string, ask: Ask): object {
  const view = views[standIn]?.(ask) ?? {};
  return new Proxy(view, {
    get(_, name) {
      const member: unknown = Reflect.get(view, name);
      if (member !== undefined || typeof name === 'symbol' || name === 'then') return member;
      throw new QuestionError(`${host} has no ${name}; it has ${Object.keys(view).join(', ')}`);
    },
  });
}
