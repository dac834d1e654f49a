/** A replica of PBFT (Castro and Liskov, 1999), with signatures and without checkpoints. */
import { Agreement } from './agreement.ts';
import { Group } from './group.ts';
import { Proofs } from './proofs.ts';
import { State } from './state.ts';
import type { Message, Options, Request } from './types.ts';
import { Views } from './views.ts';

const RESEND_MS = 100;
const TIMEOUT_MS = 400;

export class Pbft {
  /** The view, the log and what is executed, for callers to read. */
  readonly state: State;
  private timeoutMs = TIMEOUT_MS;
  /** What the view timer waits for: a request to execute or, with null, the view to begin. */
  private awaited: { view: number; request: Request | null } | undefined;
  private viewTimer: ReturnType<typeof setTimeout> | undefined;
  private resendTimer: ReturnType<typeof setInterval> | undefined;
  private readonly options: Options;
  private readonly group: Group;
  private readonly agreement: Agreement;
  private readonly views: Views;

  constructor(options: Options) {
    this.options = options;
    this.state = new State(options);
    this.group = new Group(options);
    const proofs = new Proofs(options, this.group);
    this.agreement = new Agreement(options, this.group, proofs, this.state);
    this.views = new Views(options, this.group, proofs, this.state, this.agreement);
  }

  get isPrimary(): boolean {
    return !this.state.changingView && this.group.primaryOf(this.state.view) === this.options.id;
  }

  start(): void {
    this.state.executeCommitted();
    this.resendTimer = setInterval(() => this.resend(), RESEND_MS);
    this.resend();
  }

  stop(): void {
    clearInterval(this.resendTimer);
    this.stopViewTimer();
  }

  /** Takes a request at any replica, which stores it and passes it on until it is executed. */
  submit(request: Request): void {
    if (this.remember(request)) this.group.broadcast({ type: 'request', request });
    this.proceed();
  }

  /** The transport vouches for `from`. A signed message counts for its signer, from any sender. */
  receive(from: string, message: Message): void {
    if (!this.group.has(from)) return;
    switch (message.type) {
      case 'request':
        this.remember(message.request);
        break;
      case 'pre-prepare':
        this.agreement.onPrePrepare(message);
        break;
      case 'prepare':
      case 'commit':
        this.agreement.onVote(message);
        break;
      case 'view-change':
        this.views.onViewChange(message);
        break;
      case 'new-view':
        this.views.onNewView(message);
        break;
      case 'status':
        this.views.teach(from, message);
        this.agreement.teach(from, message.lastExecuted);
        break;
      case 'committed':
        this.agreement.learn(message.certificates);
        break;
    }
    this.proceed();
  }

  /** Adds a request to those pending, and returns whether it was new. */
  private remember(request: Request): boolean {
    const { pending, executed } = this.state;
    if (typeof request !== 'string') return false;
    if (pending.has(request) || executed.includes(request)) return false;
    pending.add(request);
    this.state.store();
    return true;
  }

  /** Repeats all that is unsettled, and tells peers enough to send what this replica lacks. */
  private resend(): void {
    const { view, changingView, lastExecuted, pending } = this.state;
    this.group.broadcast({ type: 'status', view, changingView, lastExecuted });
    for (const request of pending) this.group.broadcast({ type: 'request', request });
    if (changingView) this.views.announce();
    else this.agreement.resend();
    this.proceed();
  }

  /** Does what the last event has made possible. */
  private proceed(): void {
    if (this.isPrimary) this.agreement.proposePending();
    this.updateViewTimer();
  }

  /**
   * Times the oldest request, so that a primary cannot starve it by serving others. A change of
   * view is timed only once a quorum asks for it, so that a lone replica does not run ahead.
   */
  private updateViewTimer(): void {
    const { view, changingView, pending } = this.state;
    const [oldest] = pending;
    const timed = this.awaited?.request;
    if (typeof timed === 'string' && !pending.has(timed)) this.timeoutMs = TIMEOUT_MS;
    if (changingView && this.views.hasSupport()) this.waitFor(view, null);
    else if (!changingView && oldest !== undefined) this.waitFor(view, oldest);
    else this.stopViewTimer();
  }

  private waitFor(view: number, request: Request | null): void {
    if (this.awaited?.view === view && this.awaited.request === request) return;
    this.stopViewTimer();
    this.awaited = { view, request };
    this.viewTimer = setTimeout(() => this.onTimeout(), this.timeoutMs);
  }

  private stopViewTimer(): void {
    clearTimeout(this.viewTimer);
    this.awaited = undefined;
  }

  /** Gives the next view twice as long, so that some view outlasts the network's delay. */
  private onTimeout(): void {
    this.timeoutMs *= 2;
    this.views.changeTo(this.state.view + 1);
    this.proceed();
  }
}
