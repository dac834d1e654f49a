/** What the requests reach in a run without faults, and whether a pass would mean anything. */
import { maskSecrets } from '../../support/io/index.ts';
import { askedBy, reason, type Reason } from '../../reasons/index.ts';
import { isSuccess } from './probe.ts';

export interface Attempt {
  /** `GET /orders/{id}` */
  readonly operation: string;
  /** 0: there was no response. */
  readonly status: number;
  /** `health`: a health check or the home page, also if the user named it. */
  readonly source: 'health' | 'url' | 'login' | 'document';
}

export interface Reached {
  readonly succeeded: readonly string[];
  /** The operations that never succeeded. */
  readonly failed: readonly { readonly operation: string; readonly statuses: readonly number[] }[];
  /** The tables and collections in which rows were changed. */
  readonly tables: readonly string[];
}

export function reachedBy(attempts: readonly Attempt[], tables: Iterable<string> = []): Reached {
  const operations = [...new Set(attempts.map(({ operation }) => operation))].map((name) => ({
    operation: maskSecrets(name),
    own: attempts.filter(({ operation }) => operation === name),
  }));
  return {
    succeeded: operations
      .filter(({ own }) => own.some(isSuccess))
      .map(({ operation }) => operation),
    failed: operations
      .filter(({ own }) => !own.some(isSuccess))
      .map(({ operation, own }) => ({
        operation,
        statuses: [...new Set(own.map(({ status }) => status))],
      })),
    tables: [...new Set(tables)].map((one) => maskSecrets(one)),
  };
}

export const failedTexts = (failed: Reached['failed']): string[] =>
  failed.map(
    ({ operation, statuses }) =>
      `${operation} (${statuses.map((one) => one || 'no answer').join(', ')})`,
  );

/** These refuse a generated password. They protect nothing, and are no writes. */
const LOGS_IN = /(?:log-?in|sign-?in|sessions?|token|refresh|auth|authenticat\w+|authorize)\/?$/i;

interface Login {
  /** An operation has succeeded that refuses a guest. */
  readonly isPastLogin?: boolean;
  /** The request and the answer of a login that has failed. */
  readonly problem?: string | null;
}

/** The arguments of `try` that the user has given. */
interface Given {
  readonly urls: boolean;
  readonly login: boolean;
  /** A `--header` that has credentials. */
  readonly credentials: boolean;
}

const NOTHING_GIVEN: Given = { urls: false, login: false, credentials: false };

/** Null if requests got past the health check and the login, and one write works, if any exists. */
export function shallowReason(
  attempts: readonly Attempt[],
  { isPastLogin = false, problem = null }: Login = {},
  given = NOTHING_GIVEN,
): Reason | null {
  const deep = attempts.filter(({ source }) => source !== 'health');
  const others = deep.filter(({ source }) => source !== 'login');
  const own = others.filter(({ operation }) => !LOGS_IN.test(operation));
  // The user has chosen these, and they may carry a key.
  const isPast = isPastLogin || deep.some((one) => one.source === 'url' && isSuccess(one));
  const locked = isPast ? [] : own.filter(({ status }) => status === 401 || status === 403);
  const shallow =
    ifAllFail('behind-login', locked, given) ??
    ifAllFail('only-health-check', others.length > 0 ? others : deep, given);
  if (problem !== null && (given.login || shallow))
    return reason('login-failed', { attempt: problem }, given);
  const writes = own.filter(({ operation }) => /^(?:POST|PUT|PATCH|DELETE) /.test(operation));
  return shallow ?? ifAllFail('no-write-succeeded', writes, given);
}

type Code = 'behind-login' | 'only-health-check' | 'no-write-succeeded';

function ifAllFail(code: Code, attempts: readonly Attempt[], given: Given): Reason | null {
  if (attempts.length === 0 || attempts.some(isSuccess)) return null;
  const operations = failedTexts(reachedBy(attempts).failed);
  return askedBy(reason(code, { operations }, given), 'try');
}
