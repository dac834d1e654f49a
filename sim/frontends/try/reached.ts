/** What the requests reach in a run without faults, and whether a pass would mean anything. */
import { maskSecrets } from '../../support/io/index.ts';
import { reason, type Reason } from '../../load/run/index.ts';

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

const succeeds = ({ status }: Attempt) => status > 0 && status < 400;

export function reachedBy(attempts: readonly Attempt[], tables: Iterable<string> = []): Reached {
  const operations = [...new Set(attempts.map(({ operation }) => operation))].map((name) => ({
    operation: maskSecrets(name),
    own: attempts.filter(({ operation }) => operation === name),
  }));
  return {
    succeeded: operations.filter(({ own }) => own.some(succeeds)).map(({ operation }) => operation),
    failed: operations
      .filter(({ own }) => !own.some(succeeds))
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

/** These refuse a generated password, and protect nothing. */
const LOGS_IN = /(?:log-?in|sign-?in|sessions?|token|refresh|auth\w*)\/?$/i;

interface Login {
  /** An operation has succeeded that refuses a guest. */
  readonly isPastLogin?: boolean;
  /** The request and the answer of a login that has failed. */
  readonly problem?: string | null;
  /** The user has stated the login. */
  readonly isStated?: boolean;
}

/** Null if a request got past the health check and the login, or if no other route is known. */
export function shallowReason(attempts: readonly Attempt[], login: Login = {}): Reason | null {
  const { isPastLogin = false, problem = null, isStated = false } = login;
  const loginFailed = () => reason('login-failed', { attempt: problem ?? '' });
  if (problem !== null && isStated) return loginFailed();
  const deep = attempts.filter(({ source }) => source !== 'health');
  // The user has chosen these, and they may carry a key.
  if (deep.some((one) => one.source === 'url' && succeeds(one))) return null;
  const others = deep.filter(({ source }) => source !== 'login');
  const { succeeded, failed } = reachedBy(others.length > 0 ? others : deep);
  const locked = failed.filter(
    ({ operation, statuses }) =>
      statuses.some((one) => one === 401 || one === 403) && !LOGS_IN.test(operation),
  );
  if (problem !== null && (locked.length > 0 ? !isPastLogin : succeeded.length === 0)) {
    return loginFailed();
  }
  if (locked.length > 0 && !isPastLogin) {
    return reason('behind-login', { operations: failedTexts(locked) });
  }
  if (succeeded.length > 0 || failed.length === 0) return null;
  return reason('only-health-check', { operations: failedTexts(failed) });
}
