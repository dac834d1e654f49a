/** The objects that `finally` gets for the stand-ins. They call `stand-ins/questions.ts`. */
import { types } from 'node:util';
import type { Plain } from '../../../engine/index.ts';
import { redisView, type EtcdView, type MongodbView, type NatsView } from '../../stand-ins/host.ts';
import type { ExecutableView } from '../servers/view.ts';
import { QuestionError } from './ask.ts';
import type { HttpView } from './http-view.ts';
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
  readonly dbsize: Command<number>;
  readonly hexists: Command<number>;
  readonly hlen: Command<number>;
  readonly pttl: Command<number>;
  readonly sismember: Command<number>;
  readonly xlen: Command<number>;
  readonly zcount: Command<number>;
  readonly hkeys: Command<string[]>;
  readonly hvals: Command<string[]>;
  readonly zrangebyscore: Command<string[]>;
  readonly zrevrange: Command<string[]>;
  readonly lindex: Command<string | null>;
  readonly zscore: Command<string | null>;
  readonly hmget: Command<(string | null)[]>;
  readonly mget: Command<(string | null)[]>;
  readonly xrange: Command<[id: string, fields: string[]][]>;
}

/** By the name of the stand-in. */
export interface StandInViews {
  readonly http: HttpView;
  readonly postgres: PostgresView;
  readonly redis: RedisView;
  readonly s3: S3View;
  readonly smtp: SmtpView;
}

/** A host name does not determine its stand-in, so this type has the members of all of them. */
export type StandInView = PostgresView &
  S3View &
  RedisView &
  SmtpView &
  HttpView &
  Omit<EtcdView, 'get'> &
  NatsView &
  ExecutableView &
  MongodbView;

/** By the name of the stand-in. */
const views: Readonly<Record<string, (ask: Ask) => object>> = {
  postgres: postgresView,
  redis: (ask) => redisView((words) => ask('command', ...words)),
  s3: s3View,
  smtp: smtpView,
};

/** Null if the stand-in has no view. `asking` is called only if it has one. */
export const viewOf = (standIn: string, asking: () => Ask): object | null =>
  Object.hasOwn(views, standIn) ? (views[standIn]?.(asking()) ?? null) : null;

/** Reading a member that the view lacks is a mistake of the test. `answers` gets all results. */
export function strict(view: object, host: string, answers: Set<unknown>): object {
  const noting = (method: (...given: unknown[]) => unknown, ...given: unknown[]): unknown => {
    const result = method.apply(view, given);
    answers.add(result);
    if (!types.isPromise(result)) return result;
    // The caller handles a rejection.
    result.then(
      (answer) => answers.add(answer),
      () => {},
    );
    return result;
  };
  return new Proxy(view, {
    get(_, name) {
      const member: unknown = Reflect.get(view, name);
      if (typeof member === 'function' && name !== 'constructor') {
        return noting.bind(null, member as () => unknown);
      }
      if (member !== undefined || typeof name === 'symbol' || name === 'then') return member;
      throw new QuestionError(`${host} has no ${name}; it has ${Object.keys(view).join(', ')}`);
    },
  });
}
