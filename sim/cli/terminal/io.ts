/** The command line's access to streams, environment and signals. Tests supply a fake. */

export interface Io {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Whether standard output is a terminal, and its width. */
  readonly out: { readonly isTty: boolean; readonly columns: number };
  readonly err: { readonly isTty: boolean };
  print(text: string): void;
  /** Writes progress, warnings and errors to standard error. */
  note(text: string): void;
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
