/** The command line's access to streams, environment and signals. Tests supply a fake. */

/** Shows what a command is busy with, whenever it has been silent for a while. */
interface Progress {
  /**
   * `fallback` is shown while there is no activity. `isBlocking`: the command may do seconds of
   * work before its first activity.
   */
  begin(fallback: string, how: { readonly isBlocking: boolean; readonly isJson: boolean }): void;
  end(): void;
}

export interface Io {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Whether standard output is a terminal, and the width of the terminal of either stream. */
  readonly out: { readonly isTty: boolean; readonly columns: number };
  readonly err: { readonly isTty: boolean };
  print(text: string): void;
  /** Prints code, which a mask would break. Absent if `print` masks no secrets. */
  readonly printUnmasked?: (text: string) => void;
  /** Resolves when the reader has taken all that was printed. Absent if it always has. */
  readonly drained?: () => Promise<unknown>;
  /** Writes progress, warnings and errors to standard error. */
  note(text: string): void;
  /** Absent if progress is not shown. */
  readonly progress?: Progress;
  /** Reads standard input, stopping soon after `atMost` bytes. */
  readInput(atMost: number): Uint8Array;
  /** Wall-clock milliseconds, for progress only. */
  clock(): number;
  /**
   * Calls the listener on the first SIGINT, SIGTERM or SIGHUP; a second signal kills the process.
   * Returns a function that removes the listener.
   */
  onInterrupt(listener: () => void): () => void;
  exit(code: number): void;
}
