/**
 * Hooks in the routers of known frameworks, for both runtimes. NestJS uses the router of Express or
 * Fastify.
 */
import type { Hooks } from '../held/hooks.ts';

export interface Route {
  readonly method: string;
  /** In the syntax of its router: `/orders/:id`. */
  readonly path: string;
  /** Fastify's JSON Schemas of the route, by part of the request. */
  readonly schema?: unknown;
}

export interface Served {
  readonly routes: readonly Route[];
  /** The schemas that those of routes refer to, by `$id`. */
  readonly schemas: Readonly<Record<string, unknown>>;
  /** What looks like a route in the program's own files, in case its router is unknown. */
  readonly mentioned: readonly string[];
  /** By the name of a field of a model, the first value of each enumeration. */
  readonly choices?: readonly (readonly [field: string, value: string])[];
}

type Fields = Record<string, unknown>;
const fieldsOf = (value: unknown) => Object(value) as Fields;

/** What was added to a router: routes, which may be complete only later, or another router. */
type Entry = { readonly prefix: string; readonly child: unknown } | (() => Route[]);

const BEFORE_PATH = /[=!]==?|\bcase|startsWith\(|\b(?:path|url):|\.(?:get|post|put|patch|delete)\(/;
const QUOTED_PATH = /["'`](?:[A-Z]+ )?(\/[\w/:{}-]*)["'`]/;
const MENTIONS = [
  new RegExp(`(?:${BEFORE_PATH.source})\\s*${QUOTED_PATH.source}`, 'g'),
  // A key in a table of handlers.
  new RegExp(`${QUOTED_PATH.source}:`, 'g'),
];
/** The errors of Mongoose and of databases do not say which values are allowed. */
const CHOICE =
  /\b(\w+): ?(?:\{[^{}]{0,200}?|[\w.]*)(?:enum: ?(?:\{\s*values: ?)?\[|ENUM\(\[?)\s*["']([^"']+)/g;

export class Routers {
  private readonly schemas: Fields = {};
  private readonly mentioned = new Set<string>();
  private readonly choices: [string, string][] = [];
  private readonly hooks: Pick<Hooks, 'wrap'>;
  private readonly entries = new Map<unknown, Entry[]>();
  /** The routers that have received a request. */
  private readonly asked = new Set<unknown>();

  constructor(hooks: Pick<Hooks, 'wrap'>) {
    this.hooks = hooks;
  }

  /** `code`: one of the program's own files. */
  read(code: string): void {
    for (const mention of MENTIONS) {
      for (const [, path = ''] of code.matchAll(mention)) this.mentioned.add(path);
    }
    for (const [, field = '', value = ''] of code.matchAll(CHOICE))
      this.choices.push([field, value]);
  }

  /** A file of a package has been loaded. */
  watch(place: string, exports: unknown): void {
    const file = place.split('/node_modules/').at(-1) ?? '';
    const prototype = (owner: unknown) => fieldsOf(fieldsOf(owner)['prototype']);
    if (file === 'router/index.js') this.express(prototype(exports));
    else if (/^express[^/]*\/lib\/router\/index\.js$/.test(file)) this.express(fieldsOf(exports));
    else if (/^express[^/]*\/lib\/application\.js$/.test(file)) this.subApps(fieldsOf(exports));
    else if (file === 'find-my-way/index.js') this.fastify(prototype(exports));
    else if (/^hono\/dist\/(?:cjs\/)?router\/(?:smart|pattern)-router\/router\.js$/.test(file)) {
      this.hono(prototype(Object.values(fieldsOf(exports))[0]));
    } else if (/^(?:@koa\/|koa-)router\/(?:lib\/router|dist\/index)\.m?js$/.test(file)) {
      this.koa(prototype(fieldsOf(exports)['default'] ?? exports));
    }
  }

  served(): Served {
    const all = [...this.entries.values()].flat();
    const mounted = new Set(all.flatMap((one) => ('child' in one ? [one.child] : [])));
    const below = (router: unknown, above: readonly unknown[]): Route[] =>
      (above.includes(router) ? [] : (this.entries.get(router) ?? [])).flatMap((entry) =>
        'child' in entry
          ? below(entry.child, [...above, router]).map((route) => ({
              ...route,
              path: entry.prefix.replace(/\/$/, '') + route.path,
            }))
          : entry(),
      );
    const routes = [...this.asked]
      .filter((one) => !mounted.has(one))
      .flatMap((one) => below(one, []));
    return { routes, schemas: this.schemas, mentioned: [...this.mentioned], choices: this.choices };
  }

  private add(router: unknown, entry: Entry): void {
    this.entries.set(router, [...(this.entries.get(router) ?? []), entry]);
  }

  private after(
    owner: object,
    name: string,
    call: (self: unknown, given: unknown[], result: unknown) => void,
  ): void {
    this.hooks.wrap(
      owner,
      name,
      (real) =>
        function (this: unknown, ...given: unknown[]) {
          const result = real.apply(this, given);
          call(this, given, result);
          return result;
        },
    );
  }

  private mount(router: unknown, given: unknown[], childOf: (handler: Fields) => unknown): void {
    const all = given.flat(Infinity);
    const handlers = all.filter((one) => typeof one === 'function').map(fieldsOf);
    const prefix = typeof all[0] === 'function' ? '' : all[0];
    if (typeof prefix !== 'string') return;
    for (const child of handlers.map(childOf)) if (child) this.add(router, { prefix, child });
  }

  private express(router: object): void {
    this.after(router, 'use', (self, given) =>
      this.mount(self, given, (one) => (isApp(one) ? routerOf(one) : 'stack' in one && one)),
    );
    this.after(router, 'route', (self, [paths], route) => {
      // A middleware that wraps a router hides where it is mounted. Most are mounted at the root.
      this.asked.add(self);
      const [path] = [paths].flat();
      if (typeof path !== 'string') return;
      const methods = () => Object.keys(fieldsOf(fieldsOf(route)['methods']));
      this.add(self, () => methods().map((method) => ({ method: method.toUpperCase(), path })));
    });
    this.after(router, 'handle', (self) => this.asked.add(self));
  }

  private subApps(application: object): void {
    this.after(application, 'use', (self, given) =>
      this.mount(routerOf(fieldsOf(self)), given, (one) => isApp(one) && routerOf(one)),
    );
  }

  private fastify(router: object): void {
    this.after(router, 'on', (self, given) => {
      const [methods, path] = given;
      const { schema, server, config } = fieldsOf(given.at(-1)) as {
        config?: { url?: string };
        schema?: unknown;
        server?: { getSchemas?(): object };
      };
      // Fastify has a second router for its answers of 404.
      if (config !== undefined && config.url === undefined) return;
      this.asked.add(self);
      Object.assign(this.schemas, server?.getSchemas?.());
      const all = [methods].flat().map(String);
      this.add(self, () => all.map((method) => ({ method, path: String(path), schema })));
    });
  }

  /** Hono copies the routes of a mounted application into the router of the outer one. */
  private hono(router: object): void {
    this.after(router, 'add', (self, [method, path]) =>
      this.add(self, () => [{ method: String(method), path: String(path) }]),
    );
    this.after(router, 'match', (self) => this.asked.add(self));
  }

  private koa(router: object): void {
    this.after(router, 'match', (self) => {
      const layers = fieldsOf(self)['stack'] as { methods: string[]; path: unknown }[];
      const routes = layers.flatMap(({ methods, path }) =>
        typeof path === 'string' ? methods.map((method) => ({ method, path })) : [],
      );
      this.asked.add(self);
      this.entries.set(self, [() => routes]);
    });
  }
}

const isApp = (one: Fields) => 'handle' in one && 'set' in one;

/** Express 4 makes its router on demand, and throws when `router` is read. */
const routerOf = (app: Fields): unknown => ('lazyrouter' in app ? app['_router'] : app['router']);
