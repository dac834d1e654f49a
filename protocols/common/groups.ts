/** Groups of one protocol inside another: what they are, their messages, what a node keeps. */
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

/** A group of the inner protocol, by its name. */
export interface Group {
  readonly name: string;
  readonly members: readonly NodeId[];
  /** The inner protocol's own. */
  readonly options: unknown;
}

/** A message of the inner protocol. */
export interface Inner {
  readonly type: 'Inner';
  readonly group: string;
  readonly message: AnyMessage;
}

/** A command for a group, to one of its members. It comes from a session of the asker. */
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
/** `inner` has group, timer and key of the inner protocol as its key; `ask` asks again. */
export type HostTimer = 'inner' | 'ask';
export type HostEffects = Effects<HostMessage, HostTimer>;

/** A command that has not been answered yet; `tag` is the asker's own note. */
export interface Pending extends RequestId {
  readonly group: string;
  readonly command: Command;
  readonly tag: Plain;
}

/** What the outer state has to contain; `disks` and `life` have to be among its durable fields. */
export interface HostState {
  disks: Record<string, object>;
  /** Grows with every start, so that no name of a question comes twice. */
  life: number;
  groups: Record<string, object>;
  /** Whose write each token is. */
  tokens: { readonly token: WriteToken; readonly group: string }[];
  pending: Pending[];
  asked: number;
  /** Who is believed to lead each group. */
  leaders: Record<string, NodeId>;
  asks: boolean;
}
