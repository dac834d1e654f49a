/** A stream in use: its history, and what becomes of the findings about it. */
import { observe } from 'schism/observe';
import { configured, removed } from '../judge/fields.ts';
import { byRule, EVENTUALLY, FRESHNESS } from '../judge/findings.ts';
import type { Breach, Finding, Rule } from '../judge/findings.ts';
import { History, type Config, type Span } from '../judge/history.ts';
import { keyOf } from '../judge/keys.ts';
import { begin, isClustered, now, replyIn, send } from './api.ts';
import { below, boundary, pick } from './draw.ts';
import { Link, NO_RESPONDERS } from './link.ts';
import { drawConfig } from './settings.ts';

/** After these the history no longer describes the stream, and other rules would only echo them. */
const FATAL: ReadonlySet<Rule> = new Set([
  'no-lost-stream',
  'no-lost-consumer',
  'atomic-stream-setup',
  'atomic-consumer-setup',
  'no-lost-message',
  'last-sequence',
  'atomic-batch',
  'one-message-per-sequence',
  'publish-order',
]);
const [mustLast, needsFreshReply] = [new Set<Rule>(EVENTUALLY), new Set<Rule>(FRESHNESS)];
const breaches: Breach[] = [];
let count = 0;

export class Stream {
  readonly name: string;
  /** Of its subjects. It differs from that of an earlier stream with the same name. */
  readonly prefix = `s${++count}`;
  readonly subjects = ['a', 'b', 'c', 'd'].slice(below(4)).map((key) => `${this.prefix}.${key}`);
  readonly padding = pick([0, 0, 0, 4000, 12_000]);
  readonly history: History;
  /** The last one that the client has asked for. */
  config: Config;
  /** The creation of a stream that mirrors it or has it as a source. */
  copy: Span | undefined;
  /** The findings of the current audit that count if they last. */
  readonly doubts = new Map<Rule, Breach>();
  /** A change of its peers may be in progress. */
  isRegrouping = false;
  private isAbandoned = false;
  private readonly connections = Link.connections;

  constructor(name?: string) {
    const creation = begin();
    this.name = name ?? this.prefix;
    this.config = drawConfig(this.name, creation.id, this.prefix);
    this.history = new History({ ...creation, ...this.config }, isClustered);
  }

  get isJudged(): boolean {
    const mayBeForgotten =
      this.config.storage === 'memory' && this.connections !== Link.connections;
    return !this.isAbandoned && !mayBeForgotten;
  }

  /** One of its subjects, a wildcard, or a subject without messages. */
  drawFilter(): string {
    return (
      boundary([`${this.prefix}.*`, `${this.prefix}.>`, `${this.prefix}.none`, '*.d', '>']) ??
      pick(this.subjects)
    );
  }

  abandon(): void {
    this.isAbandoned = true;
  }

  /** Whether a member that lags has answered from a deleted stream of the same name. */
  isOfNamesake(subject: string): boolean {
    return isClustered && this.name !== this.prefix && !subject.startsWith(`${this.prefix}.`);
  }

  /** Sends a request that changes something. Even after an error it may have taken effect. */
  async command(span: Span, path: string, body?: object): Promise<'done' | 'unsent' | 'open'> {
    const frame = await send(path, body, span.id);
    if (frame?.status === NO_RESPONDERS) return 'unsent';
    const reply = replyIn(frame);
    if (reply === undefined) this.history.hasOpenCommand = true;
    if (reply === undefined || reply.error) return 'open';
    span.ended = Math.min(span.ended, now());
    if (reply.config) this.judge(configured(this.history, reply.config, span));
    if (this.history.removals.includes(span)) this.judge(removed(this.history, span, reply));
    return 'done';
  }

  judge(findings: Iterable<Finding>): void {
    for (const finding of this.isJudged ? findings : []) {
      const [rule, message] = finding;
      const key = keyOf(finding, this.history, {
        mayHaveRestarted: this.connections !== Link.connections,
        isEncrypted: process.env['KEY'] === 'encrypted',
      });
      const breach = { rule, key, message };
      if (!mustLast.has(rule)) this.report(breach);
      else if (!isClustered && needsFreshReply.has(rule)) void this.reportIfServing(breach);
      else if (!this.doubts.has(rule)) this.doubts.set(rule, breach);
    }
  }

  /** A server that shuts down closes its streams before its connections. */
  private async reportIfServing(breach: Breach): Promise<void> {
    const reply = replyIn(await send('INFO'));
    if (reply && !reply.error) this.report(breach);
  }

  private report(breach: Breach): void {
    breaches.push(breach);
    observe({ breaches: byRule(breaches) });
    if (FATAL.has(breach.rule)) this.abandon();
  }
}
