/** Types for embedding one protocol in another (embed.ts): groups, messages and host state. */
import type {
  AnyMessage,
  Command,
  Effects,
  NodeId,
  Plain,
  RequestId,
  Response,
  WriteToken,
} from '../../sim/engine/index.ts';

/** A named group of nodes that runs the inner protocol. */
export interface Group {
  readonly name: string;
  readonly members: readonly NodeId[];
  /** The inner protocol's options. */
  readonly options: unknown;
}

/** A message of the inner protocol. */
export interface Inner {
  readonly type: 'Inner';
  readonly group: string;
  readonly message: AnyMessage;
}

/** A command for a group, sent to one of its members from one of the sender's sessions. */
export interface Ask extends RequestId {
  readonly type: 'Ask';
  readonly group: string;
  readonly command: Command;
}

export interface Answer extends RequestId {
  readonly type: 'Answer';
  readonly response: Response;
}

export type HostMessage = Inner | Ask | Answer;
/** `inner` wraps an inner timer (its key holds group, timer and key). `ask` resends requests. */
export type HostTimer = 'inner' | 'ask';
export type HostEffects = Effects<HostMessage, HostTimer>;

/** A command that awaits its response. `tag` is opaque data for the caller. */
export interface Pending extends RequestId {
  readonly group: string;
  readonly command: Command;
  readonly tag: Plain;
}

/** The fields that the outer state must have. `disks` and `life` must be durable. */
export interface HostState {
  /** The durable fields of each group on this node, by group name. */
  disks: Record<string, object>;
  /** The incarnation number. It grows with every start, so request ids are never reused. */
  life: number;
  /** The inner protocol's state for each group on this node, by group name. */
  groups: Record<string, object>;
  /** The group that issued each pending write. */
  tokens: { readonly token: WriteToken; readonly group: string }[];
  pending: Pending[];
  /** How many commands this incarnation has sent to groups. It numbers the requests. */
  asked: number;
  /** The presumed leader of each group. */
  leaders: Record<string, NodeId>;
  /** Whether the `ask` timer, which resends pending commands, is running. */
  asks: boolean;
}
