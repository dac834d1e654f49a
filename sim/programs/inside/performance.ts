/** `performance` and its observers, on the program's monotonic clock. */
import { running } from '../runtime.ts';
import { perProcess } from './overlay.ts';
import { structuredClone } from './structured-clone.ts';
import { setImmediate } from './timers.ts';
import { expectFunction } from './wrong-argument.ts';

type Time = string | number | undefined;
interface Span {
  readonly start?: Time;
  readonly end?: Time;
  readonly duration?: number;
  readonly detail?: unknown;
}

const now = () => running().uptime();
const timeline = () =>
  perProcess('performance', () => ({
    entries: [] as PerformanceEntry[],
    observers: new Set<PerformanceObserver>(),
  }));

class PerformanceEntry {
  readonly name: string;
  readonly entryType: string;
  readonly startTime: number;
  readonly duration: number;
  readonly detail: unknown;
  constructor(name: string, type: string, start: number, duration: number, detail: unknown) {
    this.name = name;
    this.entryType = type;
    this.startTime = start;
    this.duration = duration;
    this.detail = detail ?? null;
  }
  toJSON(): object {
    return Object.fromEntries(Object.entries(this));
  }
}
class PerformanceMark extends PerformanceEntry {
  constructor(name: string, options?: { readonly startTime?: number; readonly detail?: unknown }) {
    super(name, 'mark', options?.startTime ?? now(), 0, structuredClone(options?.detail));
  }
}
class PerformanceMeasure extends PerformanceEntry {}

class PerformanceObserverEntryList {
  readonly #entries: readonly PerformanceEntry[];
  constructor(entries: readonly PerformanceEntry[]) {
    this.#entries = entries;
  }
  getEntries(): PerformanceEntry[] {
    return this.#entries.toSorted((a, b) => a.startTime - b.startTime);
  }
  getEntriesByType(type: string): PerformanceEntry[] {
    return this.getEntries().filter(({ entryType }) => entryType === type);
  }
  getEntriesByName(name: string, type?: string): PerformanceEntry[] {
    const all = type === undefined ? this.getEntries() : this.getEntriesByType(type);
    return all.filter((entry) => entry.name === name);
  }
}
const recorded = () => new PerformanceObserverEntryList(timeline().entries);

/** As in Node, it ignores types that are not supported. */
class PerformanceObserver {
  static readonly supportedEntryTypes: readonly string[] = ['function', 'mark', 'measure'];
  readonly #callback: (list: PerformanceObserverEntryList, observer: this) => void;
  #types: readonly string[] = [];
  #queue: PerformanceEntry[] = [];

  constructor(callback: () => void) {
    expectFunction('callback', callback);
    this.#callback = callback;
  }
  observe({
    type = '',
    entryTypes,
    buffered,
  }: {
    type?: string;
    entryTypes?: string[];
    buffered?: boolean;
  }): void {
    this.#types = entryTypes ?? [...this.#types, type];
    running().own.changes++;
    timeline().observers.add(this);
    for (const entry of buffered === true ? recorded().getEntriesByType(type) : []) {
      PerformanceObserver.notify(this, entry);
    }
  }
  disconnect(): void {
    timeline().observers.delete(this);
    this.#types = [];
    this.#queue = [];
  }
  takeRecords(): PerformanceEntry[] {
    return this.#queue.splice(0);
  }
  static notify(observer: PerformanceObserver, entry: PerformanceEntry): void {
    if (!observer.#types.includes(entry.entryType) || observer.#queue.push(entry) > 1) return;
    setImmediate(() => {
      const entries = observer.takeRecords();
      if (entries.length > 0)
        observer.#callback(new PerformanceObserverEntryList(entries), observer);
    });
  }
}

function record(entry: PerformanceEntry): PerformanceEntry {
  const { entries, observers } = timeline();
  if (entry.entryType !== 'function') entries.push(entry);
  for (const observer of observers) PerformanceObserver.notify(observer, entry);
  return entry;
}
const clear = (type: string) => (name?: string) => {
  const own = timeline();
  own.entries = own.entries.filter(
    (one) => one.entryType !== type || one.name !== (name ?? one.name),
  );
};

function timeOf(time: Time): number | undefined {
  if (typeof time !== 'string') return time;
  const mark = timeline().entries.findLast((one) => one.entryType === 'mark' && one.name === time);
  if (mark !== undefined) return mark.startTime;
  if (time in nodeTiming) return 0;
  throw new DOMException(`The "${time}" performance mark has not been set`, 'SyntaxError');
}

function measure(name: string, first?: string | Span, endMark?: string): PerformanceEntry {
  const span: Span = typeof first === 'string' ? { start: first } : (first ?? {});
  const [start, { duration, detail }] = [timeOf(span.start), span];
  const given = timeOf(endMark ?? span.end);
  const end = given ?? (start === undefined || duration === undefined ? now() : start + duration);
  const from = start ?? (duration === undefined ? 0 : end - duration);
  return record(new PerformanceMeasure(name, 'measure', from, end - from, structuredClone(detail)));
}

function timerify(
  work: (...given: unknown[]) => unknown,
  options?: { histogram?: { record(ns: number): void } },
) {
  expectFunction('fn', work);
  const call: (...given: unknown[]) => unknown = work;
  return function timed(this: unknown, ...given: unknown[]): unknown {
    const start = now();
    const done = () => {
      options?.histogram?.record(Math.max(1, Math.ceil((now() - start) * 1e6)));
      record(new PerformanceEntry(call.name, 'function', start, now() - start, given));
    };
    const result: unknown = new.target ? Reflect.construct(call, given) : call.apply(this, given);
    if (result instanceof Promise) return result.finally(done);
    done();
    return result;
  };
}

const nodeTiming = { nodeStart: 0, v8Start: 0, environment: 0, bootstrapComplete: 0, loopStart: 0 };

export const performance = Object.defineProperty(
  Object.assign(new EventTarget(), {
    now,
    nodeTiming,
    mark: (...given: [string]) => record(new PerformanceMark(...given)),
    measure,
    timerify,
    clearMarks: clear('mark'),
    clearMeasures: clear('measure'),
    getEntries: () => recorded().getEntries(),
    getEntriesByName: (name: string, type?: string) => recorded().getEntriesByName(name, type),
    getEntriesByType: (type: string) => recorded().getEntriesByType(type),
    // Entries of the type `resource` are not supported.
    clearResourceTimings() {},
    setResourceTimingBufferSize() {},
    markResourceTiming() {},
    // Code takes no simulated time.
    eventLoopUtilization: () => ({ idle: 0, active: 0, utilization: 0 }),
    toJSON: () => ({ nodeTiming, timeOrigin: running().started }),
  }),
  'timeOrigin',
  { get: () => running().started, enumerable: true },
);

export const performanceClasses = {
  PerformanceEntry,
  PerformanceMark,
  PerformanceMeasure,
  PerformanceObserver,
  PerformanceObserverEntryList,
  PerformanceResourceTiming: class extends PerformanceEntry {},
};
