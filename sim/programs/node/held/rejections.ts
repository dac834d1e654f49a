/** Finds the code that lacks the handler of a rejected promise. */
import { promiseHooks } from 'node:v8';
import { runtime } from '../runtime.ts';
import { AWAIT_FRAMES, callSites, firstSource, frameOf, isOwn, throwersFrom } from '../waits.ts';
import { scopeOf } from './emitters.ts';
import type { Hooks, Sites } from './hooks.ts';

/** Enough to reach the caller of a client library from the promise that it returns. */
const CALL_FRAMES = 16;

interface Origin {
  readonly sites: Sites;
  /** For an `await` or `then`: the promise that it waits for. */
  readonly parent: Promise<unknown> | undefined;
}

export class Rejections {
  private readonly origins = new WeakMap<object, Origin>();
  /** For each promise that has settled, the reaction in which it did. */
  private readonly settlers = new WeakMap<object, Origin | undefined>();
  private reaction: Origin | undefined;
  /** The promise of the latest uncaught error. A top-level `await` has none. */
  private unhandled: object | undefined;

  constructor(hooks: Hooks) {
    hooks.listen('onUncaught', (promise) => {
      this.unhandled = promise as object | undefined;
    });
  }

  /** Follows the promises of programs until the returned function is called. */
  watch(): () => void {
    const init = (promise: Promise<unknown>, parent: Promise<unknown> | undefined): void => {
      if (runtime.current === null) return;
      this.origins.set(promise, { sites: callSites(init, CALL_FRAMES), parent });
    };
    return promiseHooks.createHook({
      init,
      before: (promise) => void (this.reaction = this.origins.get(promise)),
      after: () => void (this.reaction = undefined),
      settled: (promise) => void this.settlers.set(promise, this.reaction),
    }) as () => void;
  }

  /**
   * Names the places where a handler would have caught the latest uncaught error, in words that
   * stay when lines move:
   *
   * 1. The outermost `await` of the user's code that threw it, or else the maker of the promise.
   * 2. The call that has dropped the promise, unless a timer or an event made that call.
   */
  nameThrower(): string | null {
    const { unhandled, settlers } = this;
    const last = unhandled === undefined ? this.reaction : settlers.get(unhandled);
    const awaits = throwersFrom(last, settlers)
      .flatMap(({ sites }) => sites.slice(0, AWAIT_FRAMES).find(isCall) ?? [])
      .filter(isOwnSite);
    const sites = (unhandled && this.origins.get(unhandled)?.sites) ?? [];
    const [maker, ...callers] = sites.filter(isCall);
    // All errors of a program may pass a top-level `await main()`, so that counts as the call.
    if (maker === undefined) return callsText(awaits.slice(0, 2).toReversed());
    const caller = isOwnSite(maker)
      ? callers.slice(0, 1).find(isOwnSite)
      : callers.find((site) => packageOf(site) !== packageOf(maker));
    return callsText([awaits[0] ?? maker, caller ?? []].flat());
  }
}

/** Whether a program's code is running there. A compiler's helper makes all promises of a file. */
function isCall(site: NodeJS.CallSite): boolean {
  if (site.isAsync() || frameOf(site) === null) return false;
  return !['__awaiter', '__async'].includes(site.getFunctionName() ?? '');
}

const isOwnSite = (site: NodeJS.CallSite): boolean => isOwn(frameOf(site));

const packageOf = (site: NodeJS.CallSite): string | undefined =>
  /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(frameOf(site)?.place ?? '')?.[1];

function callsText(sites: Sites): string | null {
  return sites.length === 0 ? null : sites.map(placeText).join(', called ');
}

/** `in renew at await redis.get('lease')`, or `in refresh of redis-semaphore` */
function placeText(site: NodeJS.CallSite): string {
  const name = packageOf(site);
  if (name !== undefined) return `in ${scopeOf(site)} of ${name}`;
  return `in ${scopeOf(site)} at ${firstSource([site]) ?? frameOf(site)?.place}`;
}
