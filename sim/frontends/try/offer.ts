/** Collects the operations of the service from all sources, and says what is left out. */
import { UsageError } from '../../support/io/index.ts';
import type { Served } from '../../programs/cluster/index.ts';
import { count } from '../../report/story/index.ts';
import { DOCUMENT_PATHS, documentIn, keyHeadersOf, typeProblems } from './documents.ts';
import { guessed } from './guesses.ts';
import { documented, merged, nameOf, nextRoutes, routed } from './operations.ts';
import type { Operation } from './operations.ts';
import { isSuccess, resultOf, type Probe } from './probe.ts';
import type { Target } from './target.ts';
import type { Asked, Wishes } from './wishes.ts';

export interface Offer {
  readonly operations: readonly Operation[];
  readonly choices: NonNullable<Served['choices']>;
  readonly keyHeaders: readonly string[];
  /** `12 routes`, `3 operations of openapi.yaml` */
  readonly sources: readonly string[];
  /** The file or the request that gave the document. */
  readonly document: string | undefined;
  readonly notes: readonly string[];
  /** False if the service may have routes that no source names. */
  readonly isKnown: boolean;
}

/** Each takes several requests to learn, and a client can use only some in a run. */
const MOST_OPERATIONS = 150;

/** These would end the session or the service, or lock the client out of its account. */
const HARMFUL =
  /log-?_?(?:out|off)|sign-?_?out|password|refresh|revoke|2fa|mfa|totp|shutdown|restart/i;
const OWN_ACCOUNT = /\/(?:me|self|user|account|profile|sessions?|auth)$/i;

const isHarmful = ({ method, route }: Operation) =>
  HARMFUL.test(route) || (method !== 'GET' && method !== 'POST' && OWN_ACCOUNT.test(route));

export function offerOf(probe: Probe, target: Target, asked: Asked, wishes: Wishes): Offer {
  const { app, served } = target;
  const { file, read, recordings } = asked;
  const fetched = isSuccess(served?.answer) ? documentIn(served?.answer.body) : null;
  if (file === undefined && wishes.openapi !== undefined && fetched === null) {
    const why = `${app.name} serves no OpenAPI document there (${resultOf(served?.answer)})`;
    throw new UsageError(`--openapi ${wishes.openapi}: there is no such file, and ${why}`);
  }
  const name = file ?? (fetched === null ? undefined : `GET ${served?.path}`);
  const document = read?.document ?? fetched;
  const problems = read?.problems ?? typeProblems(document, name ?? '');
  const { operations: stated, skipped } = documented(document, wishes.seed);
  const recorded = recordings.flatMap(({ operations }) => operations);
  const found = probe.routesOf(app.name);
  const files = { routes: nextRoutes(app.folder), schemas: {}, mentioned: [] };
  const routes = [found ?? files, files].flatMap((one) => routed(one, wishes.seed));
  const hasSource = routes.length + stated.length + recorded.length > 0;
  const guesses = hasSource || asked.given.length > 0 ? [] : guessed(found?.mentioned ?? []);
  const isSkipped = (one: Operation) => skipped.some((text) => text.startsWith(`${nameOf(one)} (`));
  const isForDocument = ({ route }: Operation) =>
    DOCUMENT_PATHS.includes(route) || /^\/(?:api\/)?(?:docs|documentation|swagger)\b/.test(route);
  const all = merged([...recorded, ...stated], [...routes, ...guesses]).filter(
    (one) => one.isStated || !(isSkipped(one) || isForDocument(one)),
  );
  const usable = all
    .filter((one) => !isHarmful(one))
    .toSorted((a, b) => Number(b.method === 'POST') - Number(a.method === 'POST'));
  const operations = all.filter((one) => usable.slice(0, MOST_OPERATIONS).includes(one));
  const harmful = all.filter((one) => isHarmful(one) && one.isGuess !== true).map(nameOf);
  const own = operations.filter((one) => !one.isStated && one.isGuess !== true).length;
  return {
    operations,
    choices: found?.choices ?? [],
    keyHeaders: keyHeadersOf(document),
    sources: [
      ...(stated.length === 0 ? [] : [`${count(stated.length, 'operation')} of ${name}`]),
      ...(recorded.length === 0 ? [] : [count(recorded.length, 'recorded request')]),
      ...(own === 0 ? [] : [count(own, 'route')]),
    ],
    document: name,
    notes: [
      ...problems.slice(0, 5),
      ...(problems.length > 5 ? [`${name} has ${problems.length - 5} more such mistakes`] : []),
      ...recordings.flatMap(({ notes }) => notes),
      ...skipped.map((one) => `${one} is left out`),
      ...(harmful.length === 0
        ? []
        : [`left out, because they may end a session: ${harmful.join(', ')}`]),
      ...(usable.length > MOST_OPERATIONS ? [`only ${MOST_OPERATIONS} operations are tried`] : []),
    ],
    isKnown: found !== null || hasSource,
  };
}
