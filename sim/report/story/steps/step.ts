/** One event of a run as the story records it, and the events that share a line. */
import { EventKind, type ClassDetails, type FaultAction } from '../../../engine/index.ts';
import type { NodeNote } from '../notes.ts';
import type { Server } from './server.ts';

/** What an event has changed at one node or client: `votes for n2`. */
export interface Effect {
  readonly who: string;
  readonly changes: readonly string[];
  /** What each change is about, if a note may say it too. */
  readonly subjects?: readonly string[];
  /** It only sends messages across a partition. */
  readonly isCut?: boolean;
}

export interface Step {
  readonly event: number;
  readonly at: number;
  readonly kind: EventKind;
  /** The event that sent its message, set its timer or began its write; or -1. */
  readonly cause: number;
  /** Where it happens. A fault that names no node, such as a partition, has none. */
  readonly actors: readonly string[];
  readonly sender: string | null;
  /** The type of a message, or the name of a timer. */
  readonly type: string;
  /** The fields of a message, or the sentence of a fault; empty if the fault changed nothing. */
  readonly content: string;
  /** The message that it delivers. */
  readonly message?: object;
  /** The name of a write that no client has sent, such as `script/2`. */
  readonly request?: string | undefined;
  /** The number of the request that it delivers. */
  readonly sequence?: number;
  /** What is unusual about its input: it is stale, late, a duplicate or a lie. */
  readonly notes: readonly string[];
  /** Its message has reached a node that is down. */
  readonly isLost?: boolean;
  /** It delivers a lie. */
  readonly isForged?: boolean;
  readonly effects: readonly Effect[];
  /** The notes that the protocol wrote in it. */
  readonly decisions: readonly NodeNote[];
  readonly fault?: FaultAction;
  /** Its node before and after it, if the story reads a log there. */
  readonly server?: { readonly before: Server; readonly now: Server };
  readonly ofClass?: ClassDetails;
  /** It gives or takes the leadership, or removes entries. */
  readonly isMilestone: boolean;
  /** It began a write that had not completed at the node's crash, or at the end of the run. */
  isUnsynced?: boolean;
}

/** The steps of one line, in order. */
export interface Group {
  readonly steps: readonly Step[];
  /** The step that gives the line its words and its place. */
  readonly main: Step;
  /** Set if the line stands for a whole election. */
  readonly voters?: readonly string[];
  /** Later lines of the same kind. */
  readonly repeats?: readonly Group[];
}

export function eventsOf({ steps, repeats = [] }: Group): number[] {
  return [...steps.map(({ event }) => event), ...repeats.flatMap(eventsOf)];
}

export const effectsOf = ({ steps }: Group): Effect[] => steps.flatMap(({ effects }) => effects);

export function decisionsOf({ steps }: Group): NodeNote[] {
  return steps.flatMap(({ decisions }) => decisions);
}

/** The line says something that no other line may stand for. */
export function isUnusual({ steps }: Group): boolean {
  return steps.some(({ notes, isUnsynced }) => notes.length > 0 || isUnsynced === true);
}

export function isDelivery({ kind }: { readonly kind: EventKind }): boolean {
  return kind === EventKind.message || kind === EventKind.request || kind === EventKind.response;
}

const ON_A_MESSAGE: readonly unknown[] = ['request', 'lie', 'repeat', 'lose'];

/** Such a fault changes no node, and can be as frequent as messages. */
export function isOnMessage(fault: FaultAction | undefined): boolean {
  return ON_A_MESSAGE.includes(fault?.kind);
}

/** A message or a summary may have any length. */
const LONGEST_TEXT = 300;

/** A protocol's own text, on one row. */
export function brief(text: string): string {
  const cut = text.length > LONGEST_TEXT ? `${text.slice(0, LONGEST_TEXT)}…` : text;
  return cut.replaceAll('\n', ' ');
}

/** Null if it throws, because a lie may leave anything in a message or a state. */
export function attempt<Result>(read: () => Result): Result | null {
  try {
    return read();
  } catch {
    return null;
  }
}
