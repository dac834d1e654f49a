/**
 * Embeds one protocol in another. Groups of an inner protocol (a replicated log) run on the nodes
 * of an outer protocol, which sends them requests like a client. Messages and timers carry their
 * group's name, and each group has its own part of the node's disk. The registry injects the inner
 * protocol.
 */
import {
  merged,
  pick,
  type AnyMessage,
  type AnyProtocol,
  type ClientId,
  type Command,
  type Effects,
  type LogEvent,
  type NodeId,
  type NoteKinds,
  type Plain,
  type RequestId,
  type Response,
  type Signature,
  type WriteToken,
} from '../../sim/engine/index.ts';
import type { Answer, Ask, Group, HostEffects, HostMessage } from './groups.ts';
import type { HostState, Inner, Pending } from './groups.ts';

export interface HostOptions {
  /** How long to wait for a response before resending a request, in milliseconds. */
  readonly askAgainMs: number;
  /**
   * Whether only the timer moves on to the next member. Otherwise an answer without a hint does
   * too, and the member after it is skipped.
   */
  readonly asksEveryMember?: boolean;
}

/** Of all that the inner protocol decides, a host tells only who leads. */
export const hostNotes = {
  'group-leader': 'A node wins an election in one of its groups.',
} satisfies NoteKinds;

export class Host {
  private readonly inner: AnyProtocol;
  private readonly options: HostOptions;

  constructor(inner: AnyProtocol, options: HostOptions) {
    this.inner = inner;
    this.options = options;
  }

  start(
    durable: Partial<HostState> | null,
    groups: readonly Group[],
    effects: HostEffects,
  ): HostState {
    const state: HostState = {
      disks: durable?.disks ?? {},
      life: (durable?.life ?? 0) + 1,
      groups: {},
      tokens: [],
      pending: [],
      asked: 0,
      leaders: {},
      asks: false,
    };
    for (const group of groups) {
      const { name, members, options } = group;
      state.leaders[name] = members[0] as NodeId; // A group is never empty.
      if (!members.includes(effects.self)) continue;
      const disk = durable?.disks?.[name] ?? null;
      const scoped = new GroupEffects(this.inner, state, group, effects);
      state.groups[name] = this.inner.start(disk, options, scoped);
    }
    return state;
  }

  /** Sends a command to a group. `onAnswer` later returns the response once, with `tag`. */
  ask(state: HostState, group: Group, command: Command, tag: Plain, effects: HostEffects): void {
    // Persist the incarnation number before sending any request id that contains it.
    if (state.asked === 0) effects.persist();
    const client = freeSession(state, effects.self);
    const pending = { client, sequence: ++state.asked, group: group.name, command, tag };
    state.pending.push(pending);
    this.send(state, pending, effects);
    this.keepAsking(state, effects);
  }

  onInner(
    state: HostState,
    from: NodeId,
    { group: name, message }: Inner,
    groups: readonly Group[],
    effects: HostEffects,
  ): void {
    const inside = this.inside(state, name, groups, effects);
    if (inside === null) return;
    this.inner.onMessage[message.type]?.(inside.state, from, message, inside.scoped);
  }

  onInnerTimer(
    state: HostState,
    key: string,
    groups: readonly Group[],
    effects: HostEffects,
  ): void {
    const [name = '', timer = '', ...rest] = key.split('/');
    const inside = this.inside(state, unescaped(name), groups, effects);
    if (inside === null) return;
    this.inner.onTimer[timer]?.(inside.state, inside.scoped, rest.join('/'));
  }

  onPersisted(
    state: HostState,
    token: WriteToken,
    groups: readonly Group[],
    effects: HostEffects,
  ): void {
    const mine = state.tokens.filter((one) => one.token === token);
    state.tokens = state.tokens.filter((one) => one.token > token);
    for (const { group } of mine) {
      const inside = this.inside(state, group, groups, effects);
      if (inside !== null) this.inner.onPersisted?.(inside.state, token, inside.scoped);
    }
  }

  /** A group member handles the command like a client request. */
  onAsk(
    state: HostState,
    { group: name, client, sequence, command }: Ask,
    groups: readonly Group[],
    effects: HostEffects,
  ): void {
    const inside = this.inside(state, name, groups, effects);
    if (inside === null) return;
    const request = { client, sequence, command, attempt: 1 };
    this.inner.onRequest(inside.state, request, inside.scoped);
  }

  /** Returns the response and its request's tag, or null if the request is not resolved by it. */
  onAnswer(
    state: HostState,
    from: NodeId,
    { client, sequence, response }: Answer,
    groups: readonly Group[],
    effects: HostEffects,
  ): { readonly tag: Plain; readonly response: Response } | null {
    const pending = state.pending.find((one) => one.client === client && one.sequence === sequence);
    if (pending === undefined) return null;
    const { group: name, tag } = pending;
    if (response.type === 'ok' || response.code === 'PERMANENT_FAILURE') {
      state.pending = state.pending.filter((one) => one !== pending);
      if (response.type === 'ok') state.leaders[name] = from;
      return { tag, response };
    }
    const { hint } = response;
    if (from !== state.leaders[name]) {
      // Another request may have got the same hint first.
      if (hint === state.leaders[name]) this.send(state, pending, effects);
      return null;
    }
    const group = groups.find((one) => one.name === name);
    if (hint !== undefined && hint !== from) {
      state.leaders[name] = hint;
      this.send(state, pending, effects);
    } else if (group !== undefined && this.options.asksEveryMember !== true)
      this.turn(state, group);
    return null;
  }

  /** Resends pending requests to the next member, because the previous one may be down. */
  onAskTimer(state: HostState, groups: readonly Group[], effects: HostEffects): void {
    state.asks = false;
    const silent = new Set(state.pending.map((one) => one.group));
    for (const group of groups) if (silent.has(group.name)) this.turn(state, group);
    for (const pending of state.pending) this.send(state, pending, effects);
    this.keepAsking(state, effects);
  }

  /** A group that this node leads. Its load is the number of entries that it has decided. */
  ledGroup(
    state: HostState,
    groups: readonly Group[],
  ): { members: readonly NodeId[]; load: number } | null {
    for (const { name, members } of groups) {
      const inner = state.groups[name];
      const seen = inner === undefined ? null : this.inner.observe(inner);
      if (seen?.leads === true) return { members, load: seen.decided };
    }
    return null;
  }

  /** `g1 AppendEntries term=1 …`, `g1 n3.1.2/7 get`, `n3.1.2/7` */
  describe(message: HostMessage): string {
    if (message.type === 'Inner') {
      const { group, message: content } = message;
      return `${group} ${content.type} ${this.inner.describe?.(content) ?? ''}`.trimEnd();
    }
    const question = `${message.client}/${message.sequence}`;
    if (message.type === 'Answer') return question;
    return `${message.group} ${question} ${message.command.type}`;
  }

  private turn(state: HostState, { name, members }: Group): void {
    const at = members.indexOf(state.leaders[name] ?? '');
    state.leaders[name] = members[(at + 1) % members.length] as NodeId; // A group is never empty.
  }

  private send(state: HostState, pending: Pending, effects: HostEffects): void {
    const { client, sequence, group, command } = pending;
    const to = state.leaders[group] ?? effects.self;
    effects.send(to, { type: 'Ask', group, client, sequence, command });
  }

  private keepAsking(state: HostState, effects: HostEffects): void {
    if (state.asks || state.pending.length === 0) return;
    state.asks = true;
    effects.setTimer('ask', this.options.askAgainMs, this.options.askAgainMs);
  }

  private inside(state: HostState, name: string, groups: readonly Group[], effects: HostEffects) {
    const group = groups.find((one) => one.name === name);
    const inner = state.groups[name];
    if (group === undefined || inner === undefined) return null;
    return { state: inner, scoped: new GroupEffects(this.inner, state, group, effects) };
  }
}

/**
 * Picks an unused client session. A session allows one pending request, so a node uses several.
 * Sessions are reused, so their number is bounded by the number of concurrent requests. `n1.2.3` is
 * session 3 of incarnation 2 of n1.
 */
function freeSession({ pending, life }: HostState, self: NodeId): ClientId {
  const taken = new Set(pending.map(({ client }) => client));
  let number = 1;
  while (taken.has(`${self}.${life}.${number}`)) number++;
  return `${self}.${life}.${number}`;
}

/** A group's name in a timer's key, whose parts are separated by slashes. */
function escaped(name: string): string {
  return /[%/]/.test(name) ? name.replaceAll('%', '%25').replaceAll('/', '%2F') : name;
}

function unescaped(part: string): string {
  return part.includes('%') ? decodeURIComponent(part) : part;
}

/** The inner protocol's effects, restricted to its own group. */
class GroupEffects implements Effects<AnyMessage, string> {
  private readonly inner: AnyProtocol;
  private readonly host: HostState;
  private readonly group: Group;
  private readonly effects: HostEffects;

  constructor(inner: AnyProtocol, host: HostState, group: Group, effects: HostEffects) {
    this.inner = inner;
    this.host = host;
    this.group = group;
    this.effects = effects;
  }

  get self(): NodeId {
    return this.effects.self;
  }

  get nodes(): readonly NodeId[] {
    return this.group.members;
  }

  now(): number {
    return this.effects.now();
  }

  monotonic(): number {
    return this.effects.monotonic?.() ?? this.effects.now();
  }

  get version(): number {
    return this.effects.version ?? 0;
  }

  exit(): void {
    this.effects.exit?.();
  }

  send(to: NodeId, message: AnyMessage): void {
    this.effects.send(to, { type: 'Inner', group: this.group.name, message });
  }

  setTimer(timer: string, atLeastMs: number, atMostMs: number, key = ''): void {
    this.effects.setTimer('inner', atLeastMs, atMostMs, this.keyOf(timer, key));
  }

  cancelTimer(timer: string, key = ''): void {
    this.effects.cancelTimer('inner', this.keyOf(timer, key));
  }

  /** Persists this group's fields and leaves the other groups' parts of the disk unchanged. */
  persist(options?: { readonly barrier: boolean }): WriteToken {
    const { name } = this.group;
    const inner = this.host.groups[name];
    if (inner !== undefined) {
      this.host.disks = merged(this.host.disks, { [name]: pick(inner, this.inner.durable) });
    }
    const token = this.effects.persist(options);
    this.host.tokens.push({ token, group: name });
    return token;
  }

  /** The client id starts with the name of the requesting node. */
  respond({ client, sequence }: RequestId, response: Response): void {
    const asker = client.slice(0, client.indexOf('.'));
    if (asker !== '') this.effects.send(asker, { type: 'Answer', client, sequence, response });
  }

  choose(bound: number): number {
    return this.effects.choose(bound);
  }

  sign(payload: Plain): Signature {
    return this.effects.sign(payload);
  }

  verify(signature: Signature, payload: Plain): boolean {
    return this.effects.verify(signature, payload);
  }

  log(event: LogEvent): void {
    const { name, members } = this.group;
    // Each group numbers its own terms.
    const isOfElection = event.event === 'election_started' || event.event === 'leader_elected';
    this.effects.log(
      isOfElection ? { ...event, context: { ...event.context, group: name } } : event,
    );
    if (event.event !== 'leader_elected') return;
    this.effects.note?.(
      'group-leader',
      `becomes leader of the group ${name} (${members.join(' ')}) in term ${event.term}`,
    );
  }

  private keyOf(timer: string, key: string): string {
    return `${escaped(this.group.name)}/${timer}/${key}`;
  }
}
