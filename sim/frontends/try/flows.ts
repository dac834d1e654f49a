/** Arranges the steps that work into the sequences from which a client picks. */
import type { Explored } from './explore.ts';
import { wordsOf } from './operations.ts';
import { isSuccess } from './probe.ts';
import { referencesIn, type Step } from './steps.ts';
import type { Visitor } from './visitor.ts';

export interface Action {
  readonly step: Step;
  /** The method of the client's `http`; `send` stands for `get`, `post` and the others. */
  readonly how: 'send' | 'burst' | 'expectOnce' | 'expectStored';
}

export interface Flow {
  /** `use`: its key may be one that other clients take too. `race`, `keep`: a check of data. */
  readonly kind: 'use' | 'race' | 'keep';
  /** The name of the step that it is about. */
  readonly subject: string;
  readonly actions: readonly Action[];
}

type Steps = ReadonlyMap<string, Step>;

/** The steps whose answers this one needs, each after those that it needs in turn. */
function needsOf(step: Step, steps: Steps, above: readonly Step[] = []): Step[] {
  const direct = referencesIn([step.path, step.body]).flatMap(
    ([name = '']) => steps.get(name) ?? [],
  );
  const path = [...above, step];
  const all = direct
    .filter((one) => !path.includes(one))
    .flatMap((one) => [...needsOf(one, steps, path), one]);
  return [...new Set(all)];
}

const sent = (step: Step): Action => ({ step, how: 'send' });

export const flowTo = (step: Step, steps: Steps, how: Action['how'] = 'send'): Flow => ({
  kind: how === 'expectOnce' ? 'race' : 'use',
  subject: step.name,
  actions: [...needsOf(step, steps).map(sent), { step, how }],
});

const ORDER = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'];

/** Each step that others need has a flow with them. Its last write is sent twice at once. */
export function flowsOf(accepted: readonly Step[], steps: Steps): Flow[] {
  const parentOf = (step: Step) =>
    needsOf({ ...step, body: undefined }, steps).at(-1) ?? needsOf(step, steps).at(-1);
  const isParent = (step: Step) => accepted.some((one) => parentOf(one) === step);
  return accepted
    .filter((step) => isParent(step) || parentOf(step) === undefined)
    .map((subject) => {
      const followers = accepted
        .filter((one) => parentOf(one) === subject && !isParent(one))
        .toSorted((a, b) => ORDER.indexOf(a.method) - ORDER.indexOf(b.method));
      const own = [subject, ...followers];
      const all = [...new Set(own.flatMap((one) => [...needsOf(one, steps), one]))];
      const last = own.findLast(({ method }) => method !== 'GET' && method !== 'DELETE');
      const isBurst = (step: Step) => step === last && !isParent(step);
      const actions = all.map((step): Action => ({ step, how: isBurst(step) ? 'burst' : 'send' }));
      return { kind: 'use', subject: subject.name, actions };
    });
}

/** A request writes these wherever it keeps its resource. */
const BOOKKEEPING = /session|audit|(?:^|[_.])logs?$|rate_?limit|token|api_?key/i;

/**
 * The checks of data, for resources that only their own client touches. `others`: all requests that
 * clients send.
 */
export function checkedFlows(
  visitor: Visitor,
  explored: readonly Explored[],
  others: readonly Step[],
): Flow[] {
  const { steps } = visitor;
  // Such a request names a fixed id or none, so it may remove what another call has made.
  const mayRemove = ({ method, path }: Step) =>
    method === 'POST'
      ? /clear|reset|purge|delete|remove|archive|clean/i.test(path)
      : method !== 'GET';
  const isOwn = (step: Step) =>
    needsOf({ ...step, body: undefined }, steps).at(-1)?.method === 'POST';
  const blind = others.filter((step) => mayRemove(step) && !isOwn(step));
  const wordsIn = ({ operation }: Step) => wordsOf(operation.replace(/^\w+ /, ''));
  const isSafe = (step: Step) => {
    const words = [...needsOf(step, steps), step].flatMap(wordsIn);
    const isNear = (one: Step) =>
      wordsIn(one).length < (one.method === 'POST' ? 2 : 1) ||
      wordsIn(one).some((word) => words.includes(word));
    return !blind.some(isNear);
  };
  const races = explored
    .filter(({ isUnique, step }) => isUnique && isSafe(step))
    .map(({ step }) => flowTo(step, steps, 'expectOnce'));
  const keeps = explored.flatMap(({ step: creation, answer, isAccepted }): Flow[] => {
    // Redis and memory are often meant to forget. 202 promises nothing yet.
    const tables = answer.writes.filter(({ table }) => !BOOKKEEPING.test(table));
    const isInTable = tables.length > 0 && tables.every((one) => one.isDurable);
    const isDurable = isInTable && (answer.status === 200 || answer.status === 201);
    if (!isAccepted || creation.method !== 'POST' || !isDurable || !isSafe(creation)) return [];
    const read = explored.find(
      ({ step, source, isAccepted: works }) =>
        works &&
        step.method === 'GET' &&
        source.route.endsWith('}') &&
        referencesIn(step.path).some(([name, part]) => name === creation.name && part === 'body') &&
        needsOf(step, steps).at(-1) === creation,
    );
    if (read === undefined || !isStable(visitor, read.step)) return [];
    return [{ ...flowTo(read.step, steps, 'expectStored'), kind: 'keep', subject: creation.name }];
  });
  return [...races, ...keeps];
}

/** A new resource can be read at once, and more than once, and each has a path of its own. */
function isStable(visitor: Visitor, read: Step): boolean {
  const twice = () => {
    visitor.renew();
    return [visitor.send(read), visitor.send(read)];
  };
  const answers = [...twice(), ...twice()];
  return answers.every(isSuccess) && new Set(answers.map(({ path }) => path)).size > 1;
}
