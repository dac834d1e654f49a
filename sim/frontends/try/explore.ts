/** Finds a request that works for each operation, with the ids of earlier answers. */
import { nameOf, shapeOf, wordsOf, type Operation } from './operations.ts';
import { isSuccess } from './probe.ts';
import { leavesOf, plainName, reference, referencesIn, singular, type Step } from './steps.ts';
import { isDenied, isDuplicate, type Outcome, type Visitor } from './visitor.ts';

export interface Explored extends Outcome {
  readonly source: Operation;
  /** The service refuses it when it is sent a second time. */
  readonly isUnique: boolean;
}

/** Words that name an action and no resource. */
const VERBS = /^(?:create|new|add|all|list|get|update|edit|delete|remove)$/;
/** The start of `addProduct` and `get-all-products`. */
const LEADING_VERB = new RegExp(`${VERBS.source.slice(0, -1)}(?:All|[-_]all)?(?:[-_]|(?=[A-Z]))`);
const RESERVED = `api key login account http once pick unique class function import export default
  case package public private static interface return switch new delete in for do if try let var
  const this super null true false void with while break catch continue debugger else enum extends
  finally throw typeof yield await eval arguments process instanceof implements protected`;

const nounOf = (route: string) =>
  singular(wordsOf(route).findLast((one) => !VERBS.test(one)) ?? '').replace(LEADING_VERB, '');
const collectionOf = (route: string) =>
  shapeOf(route)
    .split('/')
    .filter((one) => !VERBS.test(one))
    .join('/');
const depthOf = ({ route }: Operation) => route.split('{').length - 1;

/** Creations come before what needs them, and a deletion after all that needs its resource. */
const rankOf = (one: Operation) =>
  one.method === 'DELETE'
    ? 100
    : 3 * depthOf(one) + Math.abs(['POST', 'GET'].indexOf(one.method) * 1.5);

export class Explorer {
  private readonly results = new Map<Operation, Explored>();
  /** By collection: the reference that has worked as its id. */
  private readonly bound = new Map<string, string>();
  /** The names of the fields that each operation has asked for. */
  private readonly fields = new Map<Operation, string>();
  private readonly names = new Map<Operation, string>();
  private readonly visitor: Visitor;

  constructor(visitor: Visitor) {
    this.visitor = visitor;
  }

  explore(operations: readonly Operation[]): Explored[] {
    const ordered = operations.toSorted((a, b) => rankOf(a) - rankOf(b));
    for (const one of ordered) this.visit(one);
    // An order may need a product that came later.
    for (const one of ordered) {
      const { isAccepted, answer } = this.results.get(one) ?? {};
      if (isAccepted !== false || answer === undefined || isDenied(answer)) continue;
      const later = this.providers.filter(
        ({ source }) => ordered.indexOf(source) > ordered.indexOf(one),
      );
      const text = plainName(one.route + (this.fields.get(one) ?? ''));
      const helps = ({ source }: Explored) => text.includes(plainName(nounOf(source.route)));
      if (answer.status > 0 && later.some(helps)) this.visit(one);
    }
    return [...this.results.values()];
  }

  /** The accepted steps whose answers may hold ids: creations, and lists. */
  private get providers(): Explored[] {
    return [...this.results.values()].filter(
      ({ isAccepted, step, source }) =>
        isAccepted &&
        (step.method === 'POST' || (step.method === 'GET' && !source.route.endsWith('}'))),
    );
  }

  private visit(source: Operation): void {
    const { visitor } = this;
    const known = (field: string, said = '') => {
      this.fields.set(source, `${this.fields.get(source) ?? ''} ${field}`);
      // In MongoDB, a field with the id of a category is just named `category`.
      return this.idsForField(
        /ObjectId/.test(said) ? field.replace(/(?:_id|Id)?$/, 'Id') : field,
        source,
      );
    };
    let first: Outcome | undefined;
    for (const { path, ids } of this.pathsOf(source)) {
      const outcome = visitor.find(source, this.nameFor(source), path, { known });
      first = outcome.isAccepted ? outcome : (first ?? outcome);
      if (outcome.isAccepted) for (const [collection, id] of ids) this.bound.set(collection, id);
      if (outcome.isAccepted || ![400, 404, 422, 500].includes(outcome.answer.status)) break;
    }
    if (first === undefined) return;
    const { step, isAccepted } = first;
    const isUnique = isAccepted && step.method === 'POST' && this.isUnique(step);
    this.results.delete(source);
    this.results.set(source, { ...first, source, isUnique });
    if (isAccepted) visitor.steps.set(step.name, step);
    if (step.method !== 'GET') visitor.renew();
  }

  /** A repetition is refused, also some seconds later, and one with a new key is not. */
  private isUnique(step: Step): boolean {
    const { visitor } = this;
    if (!isDuplicate(visitor.send(step)) || !visitor.wait(3)) return false;
    if (!isDuplicate(visitor.send(step))) return false;
    visitor.renew();
    return isSuccess(visitor.send(step)) && isDuplicate(visitor.send(step));
  }

  /** The route with each choice for its last parameter. */
  private pathsOf(source: Operation) {
    const { route, samples, method } = source;
    const sample = samples[0]?.path.replace(/\?.*/, '').split('/') ?? [];
    let choices = [{ path: '', ids: [] as [string, string][] }];
    for (const [i, segment] of [...route.split('/').entries()].slice(1)) {
      const [, name] = /^\{(.*)\}$/.exec(segment) ?? [];
      const literal = sample[i] ?? segment.replaceAll(/\{[^}]*\}/g, '1');
      const collection = collectionOf(route.split('/').slice(0, i).join('/'));
      const ids = name === undefined ? [] : this.idsFor(source, name, collection);
      // What a list or the login names belongs to others, or has to last.
      const isOwn = (id: string) =>
        referencesIn(id).every(([from = '']) => from === 'key' || this.isCreation(from));
      const mayChange = method === 'GET' || method === 'POST' || i < route.split('/').length - 1;
      const usable = ids.filter((id) => mayChange || isOwn(id)).slice(0, 2);
      if (method === 'DELETE' && ids.length > 0 && usable.length === 0) return [];
      const [before] = choices as [(typeof choices)[0]];
      const withId = (id: string) => ({
        path: `${before.path}/${id}`,
        ids: [...before.ids, [collection, id] as [string, string]],
      });
      const plain = (one: typeof before) => ({ ...one, path: `${one.path}/${literal}` });
      const isLastResort = usable.length === 0 || (method === 'GET' && samples.length > 0);
      choices =
        name === undefined
          ? choices.map(plain)
          : [...usable.map(withId), ...(isLastResort ? [plain(before)] : [])];
    }
    return choices;
  }

  private isCreation(name: string): boolean {
    return this.visitor.steps.get(name)?.method === 'POST';
  }

  /** References that may fit a parameter, the most likely first. */
  private idsFor(
    { links = [], method }: Operation,
    parameter: string,
    collection: string,
  ): string[] {
    const { providers } = this;
    const linked = links.flatMap(({ parameter: own, from, keys }) => {
      const provider = providers.find(({ source }) => nameOf(source) === from);
      return own === parameter && provider ? [reference(provider.step.name, 'body', ...keys)] : [];
    });
    const name = plainName(parameter);
    // The id in `/products/addReview/{id}` is that of a product.
    const owner =
      method === 'POST' ? collection.replace(/\/(?:add|create)[-_A-Z][^/]*$/, '') : collection;
    const nouns = [name.replace(/(?:id|slug|uuid)$/, ''), plainName(nounOf(owner))].filter(Boolean);
    const closeness = ({ source, step, answer }: Explored) => {
      const isPost = step.method === 'POST';
      if (collectionOf(source.route) === collection) return isPost ? 5 : 2;
      if (nouns.includes(plainName(nounOf(source.route)))) return isPost ? 4 : 1;
      const hasField = leavesOf(answer.body).some(
        ([keys]) => plainName(keys.at(-1) ?? '') === name,
      );
      return isPost && (nouns.length === 0 || (name !== 'id' && hasField)) ? 3 : 0;
    };
    const found = providers
      .filter((one) => closeness(one) > 0)
      .toSorted((a, b) => closeness(b) - closeness(a))
      .flatMap(({ step, answer }) => idsIn(step, answer.body, name));
    const isUser = nouns.some((noun) =>
      /^(?:user|profile|account|author|owner)(?:name)?$/.test(noun),
    );
    const { body } = (this.visitor.lasting['account'] ?? {}) as { body?: unknown };
    const own = isUser ? idsIn({ name: 'account', method: 'POST' }, body, name) : [];
    return [...new Set([...linked, this.bound.get(collection) ?? [], ...found, ...own].flat())];
  }

  /** `productId` takes the id of a product, and `tagIds` a list with the id of a tag. */
  private idsForField(field: string, source: Operation): unknown[] {
    const [, noun, many] = /^(.+?)(?:_id|Id|ID|_slug|Slug|Uuid)(s?)$/.exec(field) ?? [];
    if (noun === undefined) return [];
    const name = field.replace(/s$/, '');
    const isOther = (id: string) => referencesIn(id)[0]?.[0] !== this.names.get(source);
    const ids = this.idsFor({ ...source, links: [] }, name, `/${noun}?`).filter(isOther);
    return ids.slice(0, 1).map((id) => (many === 's' ? [id] : id));
  }

  private nameFor(source: Operation): string {
    const noun = nounOf(source.route).replaceAll(/[-_]+(.?)/g, (_, one: string) =>
      one.toUpperCase(),
    );
    const word = noun.replace(/^./, (one) => one.toLowerCase()) || 'item';
    const stem = source.method === 'POST' ? word : `${word}List`;
    const taken = new Set([...RESERVED.split(/\s+/), ...this.names.values()]);
    let name = this.names.get(source) ?? stem;
    for (let n = 2; taken.has(name) && !this.names.has(source); n++) name = `${stem}${n}`;
    if (source.method === 'POST' || !source.route.endsWith('}')) this.names.set(source, name);
    return source.method === 'POST' || source.method === 'GET' ? name : '';
  }
}

/** The values of an answer that may be this parameter. A creation may also have sent it. */
function idsIn(
  step: Pick<Step, 'name' | 'method' | 'body'>,
  body: unknown,
  name: string,
): string[] {
  const rank = (keys: readonly string[]) => {
    const key = plainName(keys.at(-1) ?? '');
    if (key === name) return 4;
    if (/^(?:id|uuid)$/.test(key)) return name.endsWith('id') ? 4 : 2;
    if (key !== '' && name.endsWith(key)) return 3;
    if (key === `${plainName(step.name)}id`) return 3;
    return Number(/slug|code|key|alias|hash|short\w*|address|^name$/.test(key));
  };
  const isId = (value: unknown) =>
    typeof value === 'number' || (typeof value === 'string' && /^[\w.~@:-]+$/.test(value));
  const isFirst = (keys: readonly string[]) => keys.every((key) => !/^[1-9]\d*$/.test(key));
  const answered = leavesOf(body)
    .filter(([keys, value]) => rank(keys) > 0 && isId(value) && isFirst(keys))
    .filter(([keys]) => step.method === 'POST' || keys.includes('0'))
    // The id of the author comes with many resources, but deeper.
    .toSorted(([a], [b]) => rank(b) - 2 * b.length - (rank(a) - 2 * a.length))
    .map(([keys]) => reference(step.name, 'body', ...keys));
  const sent = leavesOf(step.body)
    .filter(([keys, value]) => plainName(keys.at(-1) ?? '') === name && typeof value === 'string')
    .map(([, value]) => reference(step.name) + String(value));
  return [...answered, ...sent];
}
