/** One replica of the workload `replicas`: it calls the adapter, and reports what happens. */
import { running } from '../../runtime.ts';
import type { Source } from '../running.ts';
import { describeError, loadAdapter, Mistake, onRequests, sendReply } from './adapter-module.ts';
import type { Fields, Method } from './adapter-module.ts';
import { ReadPacer } from './read-pacer.ts';

export interface ReplicaRequest {
  readonly type: 'open' | 'add' | 'remove' | 'saved' | 'close';
  readonly element?: string;
}

export type ReplicaCall = ReplicaRequest['type'] | 'read';

export type ReplicaReport =
  | { readonly step: 'begins' | 'returns'; readonly call: ReplicaCall; readonly element?: string }
  | {
      readonly step: 'throws' | 'mistake';
      readonly call: ReplicaCall;
      readonly element?: string;
      readonly text: string;
      readonly stack: string;
    }
  | { readonly step: 'reads'; readonly elements: readonly string[] }
  /** A request is complete, or was left out. */
  | { readonly step: 'done' };

export interface ReplicaSettings {
  /** The arguments of `open`. */
  readonly host: string;
  readonly hosts: readonly string[];
  /** The functions that its result must have. */
  readonly needed: readonly string[];
  readonly closeTimeoutMs: number;
}

/** An edit that has waited this long is left out, as a user types nothing into a closed editor. */
const OVERDUE_MS = 1000;

/** A read that takes longer counts as failed, or it would hide all later changes. */
const READ_LIMIT_MS = 20_000;

const report = (what: ReplicaReport): void => sendReply(JSON.stringify(what));

/** The time from an `open` to its `close`. */
interface Session {
  readonly replica: Fields;
  readonly pacer: ReadPacer;
  lastReport: string;
}

export function runReplica(main: Source, settings: ReplicaSettings): void {
  const runner = new Runner(main, settings);
  onRequests(main, (line) => runner.enqueue(JSON.parse(line) as ReplicaRequest));
  running().own.afterInput = (isTimer) => runner.afterInput(isTimer);
}

class Runner {
  private readonly main: Source;
  private readonly settings: ReplicaSettings;
  private session: Session | null = null;
  /** Calls never overlap, except that edits and reads go on while `saved` waits. */
  private queue = Promise.resolve();
  private saving = Promise.resolve();

  constructor(main: Source, settings: ReplicaSettings) {
    this.main = main;
    this.settings = settings;
  }

  enqueue(request: ReplicaRequest): void {
    const dueMs = running().steady;
    this.queue = this.queue.then(() => this.perform(request, dueMs));
  }

  afterInput(isTimer: boolean): void {
    this.session?.pacer.afterInput(isTimer);
  }

  private async perform({ type, element = '' }: ReplicaRequest, dueMs: number): Promise<void> {
    if (type === 'close') await this.saving;
    const { session } = this;
    if (session === null) {
      if (type === 'open') await this.open();
    } else if (type === 'saved') {
      this.saving = this.saving.then(() => this.save(session));
      return;
    } else if (type === 'close') {
      await this.close(session);
    } else if (type !== 'open' && running().steady - dueMs <= OVERDUE_MS) {
      const isPossible = type === 'add' || (await this.read(session)).elements.includes(element);
      if (isPossible) await call(type, () => invoke(session, type, { element }), element);
    }
    report({ step: 'done' });
  }

  private async open(): Promise<void> {
    const { host, hosts, needed } = this.settings;
    let open: Method;
    try {
      open = await loadAdapter(this.main, 'open');
    } catch (error) {
      return report({ step: 'mistake', call: 'open', ...describeError(error) });
    }
    const hasOpened = await call('open', async () => {
      const replica = Object(await open(host, hosts)) as Fields;
      const missing = needed.filter((name) => typeof replica[name] !== 'function');
      const remedy = missing.includes('remove') ? '; if it has none, set remove: false' : '';
      if (missing.length > 0) throw new Mistake(`it lacks ${missing.join(' and ')}${remedy}`);
      const pacer = new ReadPacer(() => this.read(session));
      const session: Session = { replica, pacer, lastReport: '' };
      this.session = session;
    });
    // What the failed attempt has started could disturb the next one.
    if (!hasOpened) exit();
  }

  private async save(session: Session): Promise<void> {
    if (has(session, 'saved')) await call('saved', () => invoke(session, 'saved'));
    report({ step: 'done' });
  }

  /** Without a `close` that works, the user closes the whole application. */
  private async close(session: Session): Promise<void> {
    this.session = null;
    const limit = running().timers.set(exit, this.settings.closeTimeoutMs);
    const hasClosed = await call('close', () =>
      has(session, 'close') ? invoke(session, 'close') : exit(),
    );
    limit.close();
    if (!hasClosed) exit();
  }

  /** Reports the result if it has changed. */
  private async read(
    session: Session,
  ): Promise<{ elements: readonly string[]; hasChanged: boolean }> {
    let result: ReplicaReport;
    try {
      result = { step: 'reads', elements: elementsIn(await inTime(invoke(session, 'read'))) };
    } catch (error) {
      result = failureOf('read', error);
    }
    const text = JSON.stringify(result);
    const hasChanged = text !== session.lastReport;
    if (hasChanged && session === this.session) sendReply(text);
    session.lastReport = text;
    return { elements: result.step === 'reads' ? result.elements : [], hasChanged };
  }
}

const has = ({ replica }: Session, name: ReplicaCall): boolean =>
  typeof replica[name] === 'function';

async function invoke({ replica }: Session, name: ReplicaCall, ...given: Fields[]) {
  const result = await (replica[name] as Method)(...given);
  // An error that the adapter has caught and returned confirms nothing.
  if (result instanceof Error) throw result;
  if (name === 'saved' && result === false) {
    throw new Mistake('it returned false; return a promise that resolves when the edits are safe');
  }
  return result;
}

function inTime(reading: Promise<unknown>): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const giveUp = (): void => reject(new Error(`no result in ${READ_LIMIT_MS / 1000} s`));
    const limit = running().timers.set(giveUp, READ_LIMIT_MS);
    void reading.then(resolve, reject).finally(() => limit.close());
  });
}

/** False if it has thrown. */
async function call(name: ReplicaCall, work: () => unknown, element?: string): Promise<boolean> {
  const about = element === undefined ? {} : { element };
  report({ step: 'begins', call: name, ...about });
  try {
    await work();
  } catch (error) {
    report({ ...failureOf(name, error), ...about });
    return false;
  }
  report({ step: 'returns', call: name, ...about });
  return true;
}

function failureOf(name: ReplicaCall, error: unknown): ReplicaReport {
  const step = error instanceof Mistake ? 'mistake' : 'throws';
  return { step, call: name, ...describeError(error) };
}

function elementsIn(result: unknown): string[] {
  const textOf = (value: unknown): string => JSON.stringify(value) ?? String(value);
  if (!Array.isArray(result) && !(result instanceof Set)) {
    throw new Mistake(`it returned ${textOf(result)}; expected an array of strings`);
  }
  return Array.from(result as Iterable<unknown>, (one) =>
    typeof one === 'string' ? one : textOf(one),
  );
}

function exit(): void {
  running().finish({ code: 0, isDone: true });
}
