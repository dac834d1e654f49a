/** Gets each client an account: finds the sign-up and the login, and what to send afterwards. */
import { maskSecrets } from '../../support/io/index.ts';
import { adminOf, keysOf, tokenIn, waysFor } from './credentials.ts';
import { nameOf, type Operation } from './operations.ts';
import { isSuccess, resultOf, textOf, type Answer } from './probe.ts';
import { filled, KEY, leavesOf, plainName, type Sample, type Step } from './steps.ts';
import { EMAIL, PASSWORD } from './values.ts';
import { isDuplicate, LOGIN_PATH, type Headers, type Outcome, type Visitor } from './visitor.ts';

export interface Account {
  /** In their order. The one named `login` gives the credentials. */
  readonly steps: readonly Step[];
  /** The sign-up, if the service refuses it as a duplicate when it is repeated. */
  readonly unique: Step | null;
}

export interface Entry {
  readonly account: Account | null;
  /** Each operation that was tried for it. */
  readonly outcomes: readonly Outcome[];
  /** The request and the answer of a login that has failed. */
  readonly problem: string | null;
}

export interface Clues {
  readonly operations: readonly Operation[];
  /** From `--login`. */
  readonly stated: readonly Sample[];
  /** The headers that the security schemes of the document name. */
  readonly keyHeaders: readonly string[];
  /** The credentials of each recording. */
  readonly recorded: readonly Headers[];
  /** The service's variables. */
  readonly variables: Readonly<Record<string, string>>;
}

const SIGN_UP = /(?:regist(?:er|ration)s?|sign-?_?up|create-?_?account)(?:\/(?:email|local))?\/?$/i;
const USERS = /\/(?:users?|accounts?|customers|members|join)(?:\/(?:create|new|add))?\/?$/i;
/** A self-hosted application creates its first account there. */
const SETUP =
  /\/(?:set-?up|install|init(?:iali[sz]e)?|onboard(?:ing)?|(?:create|register)-admin)\/?$/i;
const SESSIONS =
  /\/(?:sessions?|tokens?|auth|authenticat(?:e|ion)|auth\/local|access-?_?token)\/?$/i;
const IDENTIFIER = /^(?:user(?:name)?|login|identi\w+|account|name|\w*email\w*)$/;

/** It would replace the session of a client. Without sessions, a sign-up is an ordinary write. */
export const isAboutLogin = ({ method, route }: Operation, { account }: Entry): boolean =>
  method === 'POST' && (LOGIN_PATH.test(route) || (account !== null && SIGN_UP.test(route)));

export function logIn(visitor: Visitor, clues: Clues): Entry {
  visitor.ways = [
    {},
    ...clues.recorded,
    ...keysOf(clues.variables).flatMap((key) => waysFor(key, clues.keyHeaders)),
  ];
  const entry =
    clues.stated.length > 0 ? asStated(visitor, clues) : new Search(visitor, clues).run();
  const steps = entry.account?.steps ?? [];
  const answer = visitor.scope['login'] as Answer | undefined;
  if (answer === undefined || steps.length === 0) return entry;
  const token = tokenIn(answer);
  const hasScheme = /^(?:Bearer|JWT|Token) /.test(
    token === null ? '' : filled(token, { login: answer }),
  );
  const ways = token === null ? [] : waysFor(token, clues.keyHeaders);
  visitor.ways = hasScheme
    ? [{ authorization: token ?? '' }]
    : ways.length > 0
      ? ways
      : visitor.ways;
  visitor.lasting = { login: answer, account: answer };
  const { key } = visitor.scope;
  const login = filled(steps.find(({ name }) => name === 'login') as Step, { key });
  visitor.afterWait = () => {
    const again = visitor.send(login);
    if (isSuccess(again)) visitor.lasting = { login: again, account: again };
  };
  visitor.renew();
  return entry;
}

function asStated(visitor: Visitor, { stated }: Clues): Entry {
  const outcomes = stated.map((sample, i): Outcome => {
    const operation = `${sample.method} ${sample.path.replace(/\?.*/, '')}`;
    const step = { ...sample, operation, name: i === stated.length - 1 ? 'login' : 'signUp' };
    const answer = (visitor.scope['login'] = visitor.send(step));
    return { step, answer, isAccepted: isSuccess(answer) && !isBackAtLogin(answer) };
  });
  if (outcomes.at(-1)?.isAccepted !== true) {
    return { account: null, outcomes, problem: problemOf(visitor, outcomes) };
  }
  const steps = outcomes.map(({ step }) => step);
  return { account: { steps, unique: null }, outcomes, problem: null };
}

/** A form that is refused comes back with status 200. */
const isBackAtLogin = (answer: Answer) =>
  LOGIN_PATH.test(answer.path.replace(/\?.*/, '')) && /type=["']?password/.test(textOf(answer));

class Search {
  private readonly visitor: Visitor;
  private readonly clues: Clues;
  private readonly outcomes: Outcome[] = [];
  /** Fetches a CSRF token, if the service wants one. */
  private csrf: Step[] = [];

  constructor(visitor: Visitor, clues: Clues) {
    this.visitor = visitor;
    this.clues = clues;
  }

  run(): Entry {
    const { visitor, outcomes } = this;
    const logins = this.posts(LOGIN_PATH, SESSIONS);
    const signUps = this.posts(SIGN_UP, ...(logins.length > 0 ? [SETUP, USERS] : []));
    const made = this.first(signUps, (one) => this.signUp(one));
    const [signUp, isUnique] = made === undefined ? [undefined, false] : this.repeated(made);
    const fields = leavesOf(signUp?.body ?? adminOf(this.clues.variables));
    const hasPassword = fields.some(([keys]) => /pass|pwd/i.test(keys.at(-1) ?? ''));
    const login = this.first(logins, (one) => this.login(one, fields, hasPassword));
    const hasOwn =
      made !== undefined && (tokenIn(made.answer) !== null || 'set-cookie' in made.answer.headers);
    if (login !== undefined) {
      visitor.scope['login'] = login.answer;
      const steps = [
        ...this.csrf,
        ...(signUp ? [signUp, ...this.csrf] : []),
        login.step,
        ...this.csrf,
      ];
      for (const step of this.csrf) visitor.send(step);
      return {
        account: { steps, unique: isUnique && signUp ? signUp : null },
        outcomes,
        problem: null,
      };
    }
    const problem = outcomes.some((one) => !one.isAccepted) ? problemOf(visitor, outcomes) : null;
    if (!hasOwn || signUp === undefined) return { account: null, outcomes, problem };
    const steps = [...this.csrf, { ...signUp, name: 'login' }, ...this.csrf];
    return { account: { steps, unique: null }, outcomes, problem };
  }

  private signUp(operation: Operation): Outcome {
    const tried = this.attempt(operation, 'signUp', { known: () => [] });
    const hasPassword = /pass|pwd/i.test(JSON.stringify(tried.step.body) ?? '');
    if (hasPassword || [401, 403, 404].includes(tried.answer.status)) return tried;
    // The service has not shown its fields. It may still have accepted the request.
    const body = { email: EMAIL, password: PASSWORD, username: `user${KEY}`, name: `user${KEY}` };
    const samples = [{ method: 'POST', path: operation.route, body }];
    if (
      tried.isAccepted &&
      (tried.answer.reads?.isParsed === true || tokenIn(tried.answer) !== null)
    )
      return tried;
    this.visitor.renew();
    const other = this.visitor.find({ ...operation, samples }, 'signUp', operation.route, {
      known: () => [],
    });
    if (other.isAccepted) this.outcomes.push(other);
    return other.isAccepted ? other : tried;
  }

  /** Each client signs up, unless the service takes only one account. Then they share it. */
  private repeated({ step, answer }: Outcome): [Step, isUnique: boolean] {
    const { visitor } = this;
    const { scope } = visitor;
    const send = () => {
      for (const one of this.csrf) visitor.send(one);
      return visitor.send(step);
    };
    const again = send();
    visitor.renew();
    const other = send();
    for (const one of this.csrf) visitor.send(one);
    if (isSuccess(other)) {
      visitor.scope['login'] = other;
      return [step, isDuplicate(again) && this.csrf.length === 0];
    }
    visitor.scope = { ...scope, login: answer };
    return [filled(step, { key: scope['key'] }), false];
  }

  private login(operation: Operation, fields: ReturnType<typeof leavesOf>, hasPassword: boolean) {
    const named = (pattern: RegExp) =>
      fields
        .filter(([keys]) => pattern.test(plainName(keys.at(-1) ?? '')))
        .map(([, value]) => value);
    const known = (given: string): unknown[] => {
      const name = plainName(given);
      if (/pass|pwd/.test(name)) return named(/pass|pwd/).slice(0, 1);
      if (name === 'granttype') return ['password'];
      const own = named(new RegExp(`^${name}$`));
      return IDENTIFIER.test(name)
        ? [...new Set([...own, ...named(/email/), ...named(/^user/)])]
        : own;
    };
    // A service that hides its fields most likely takes those of its sign-up.
    const [[email], [password]] = [known('email'), known('password')];
    const usual = [
      { email, password },
      { username: known('username')[0], password },
    ].map((body) => {
      return { method: 'POST', path: operation.route, body };
    });
    const hints = {
      known,
      wrappers: ['user', 'data', 'credentials', 'session'],
      isAccepted: (answer: Answer) =>
        isSuccess(answer) &&
        !isBackAtLogin(answer) &&
        (tokenIn(answer) !== null ||
          'set-cookie' in answer.headers ||
          typeof answer.body === 'string'),
      isFinal: ({ status, reads }: Answer) =>
        status === 405 || status === 429 || (status === 404 && !reads?.fields.length),
    };
    const tried = this.attempt(operation, 'login', hints);
    if (tried.isAccepted || !hasPassword) return tried;
    const other = this.visitor.find(
      { ...operation, samples: usual },
      'login',
      operation.route,
      hints,
    );
    if (other.isAccepted) this.outcomes.push(other);
    return other;
  }

  private attempt(operation: Operation, name: string, hints: Parameters<Visitor['find']>[3]) {
    const { visitor } = this;
    const { scope } = visitor;
    const wrappers = hints.wrappers ?? ['user', 'account', 'data'];
    // A login repeats the names of its sign-up.
    const find = () =>
      visitor.find(operation, name, operation.route, {
        ...hints,
        wrappers,
        keepsKey: name === 'login',
      });
    let outcome = find();
    if (!outcome.isAccepted && /[cx]srf/i.test(textOf(outcome.answer) + outcome.answer.printed)) {
      const source = this.clues.operations.find(
        ({ method, route }) => method === 'GET' && /[cx]srf/i.test(route),
      );
      const path = source?.route ?? operation.route;
      this.csrf = [{ operation: `GET ${path}`, name: 'page', method: 'GET', path }];
      visitor.scope = scope;
      for (const step of this.csrf) visitor.send(step);
      outcome = find();
    }
    if (outcome.answer.status !== 404 || operation.isGuess !== true) this.outcomes.push(outcome);
    return outcome;
  }

  private first(operations: readonly Operation[], attempt: (one: Operation) => Outcome) {
    for (const operation of operations.slice(0, 4)) {
      const outcome = attempt(operation);
      if (outcome.isAccepted) return outcome;
    }
    return undefined;
  }

  /** Those of an administrator come last, because a new account cannot use them. */
  private posts(...patterns: RegExp[]): Operation[] {
    const all = this.clues.operations
      .filter(({ method, route }) => method === 'POST' && !route.includes('{'))
      .filter(
        ({ route }) => !/google|facebook|apple|github|twitter|refresh|reset|verif/i.test(route),
      )
      .toSorted((a, b) => Number(/admin/.test(a.route)) - Number(/admin/.test(b.route)));
    const found = patterns.flatMap((pattern) => all.filter(({ route }) => pattern.test(route)));
    return [...new Map(found.map((one) => [nameOf(one), one])).values()];
  }
}

function problemOf({ scope }: Visitor, outcomes: readonly Outcome[]): string {
  const lines = outcomes
    .filter(({ isAccepted }) => !isAccepted)
    .slice(0, 3)
    .map(({ step, answer }) => {
      const { method, path, body = '' } = filled(step, scope);
      const said = answer.status === 0 ? '' : maskSecrets(textOf(answer)).replaceAll(/\s+/g, ' ');
      const request = maskSecrets(`${method} ${path} ${textOf({ body })}`)
        .trim()
        .slice(0, 300);
      return `${request} gets ${resultOf(answer)} ${said.slice(0, 200)}`.trim();
    });
  return lines.join('\n  ');
}
