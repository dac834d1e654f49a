/** What the protocol of a class tells reports, beyond what every protocol does. Types only. */

/** Where the user's code has written or sent. */
export interface CallSource {
  readonly kind: 'write' | 'send';
  readonly frames: Frames;
}

/** A call, and then some of its callers. */
export type Frames = readonly { readonly file: string; readonly line: number }[];

interface PendingTimer {
  readonly name: string;
  /** Where it was set. */
  readonly frames: Frames;
  /** The delay with which it was set. */
  readonly delayMs: number;
}

/** The last callback that ran in the event of a timer, because it was due before that timer. */
interface DueBefore {
  /** That of another timer, or `setImmediate`. */
  readonly name: string;
  readonly isTimer: boolean;
  readonly lateMs: number;
  /** It ran at its own time, this long before the event that lets its effects out. */
  readonly heldMs?: number;
  /** It changed the node's state, so the event's own timer has not fired. */
  readonly isAlone: boolean;
}

/** How `submit` has ended for a command that no client of the workload has sent. */
interface Submission {
  /** That of the request. */
  readonly sequence: number;
  readonly ending: 'returned' | 'threw';
  /** The value or the first line of the error. */
  readonly text: string;
}

export interface ClassDetails {
  /** How many inputs the node has taken since its start. */
  readonly steps: number;
  /** The delay with which the class has set the timer that fired. */
  readonly timerMs: number | undefined;
  readonly dueBefore?: DueBefore | undefined;
  readonly submissions?: readonly Submission[];
  /** Replays the node, unless the source of a later step has been asked for. */
  readonly source: () => CallSource | undefined;
  /** Where the timer that fired was set. It replays the node as `source` does. */
  readonly timerFrames: () => Frames;
}

export interface StoryMessage {
  readonly message: object;
  readonly sender: string | null;
}

interface ClassPackages {
  /** The characters of source that each start of a node evaluates, by package. */
  readonly evaluated: ReadonlyMap<string, number>;
  /** The module's `sharedPackages`. */
  readonly shared: ReadonlySet<string>;
}

/** The module's `isWellFormed`, for the engine's messages. */
export interface Parser {
  accepts(message: object): boolean;
  /** For a true message. Throws a `ModuleError` if it is rejected. */
  requireAccepted(message: object): void;
}

export interface WithClassDetails<State = object> {
  /** The positions that are decided without any command. Absent if it shows no decisions. */
  readonly decidedAtStart?: number;
  /** It shows decisions, but neither a Raft's log nor `promised` and `accepted`. */
  readonly lacksVotes?: boolean;
  readonly packages?: ClassPackages;
  /** A hook into Node's loader that the start of a node installs, and that is not called. */
  readonly ignoredHook?: string | undefined;
  /** Whether a node has called a keyed function of `node:crypto`, in any run so far. */
  hasUsedKey?(): boolean;
  /** Whether `host.sign` makes all of its signatures, if its module says so. */
  readonly signsOnlyWithHost?: boolean | undefined;
  readonly parser?: Parser | undefined;
  /** Whether the timer has had one period since the node's start, and so is no growing timeout. */
  isRoutineTimer?(state: State, name: string, key: string): boolean;
  /** Whether the node waits for a timeout that is too long to be among its timers. */
  hasDistantTimeout?(state: State): boolean;
  /** It observes the fields of a Raft. */
  readonly isRaft?: boolean;
  /** The timeout that a timer of this length stands for. */
  timeoutOf?(name: string, lengthUs: number): number;
  /** Unlike `describe`, which stored schedules quote, it keeps the fields of a long record. */
  readonly describeInStory?: (message: object) => string;
  /** The same for all messages of a story, with what differs or what the violation quotes. */
  readonly describeTogether?: (messages: readonly StoryMessage[], violation: string) => string[];
  /** What a story calls a timer that is set. Schedules keep `name`. */
  timerInStory?(state: State, name: string, key: string): string;
  /** All timers of the class, also those that the engine does not see. It replays the node. */
  readonly pendingTimers?: (state: State) => PendingTimer[];
  /** Whether its last input made it send, write, set a timer or show another state. */
  hasReacted?(state: State): boolean;
  /** Whether its last message changed what it shows, and `other` would have done just the same. */
  reactsAlike?(state: State, other: object): boolean;
  /** What the states of the correct nodes show at the end of a run, as facts for its tally. */
  factsAtEnd?(states: readonly State[]): readonly string[];
  /** About the inputs after the first `steps`. */
  detailsSince?(state: State, steps: number): ClassDetails;
}
