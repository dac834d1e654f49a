/** The outside world of the command line: streams, environment, signals. Tests bring their own. */

export interface Io {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Whether a person looks at it, and how wide it is then. */
  readonly out: { readonly isTty: boolean; readonly columns: number };
  readonly err: { readonly isTty: boolean };
  print(text: string): void;
  /** Narration, progress and complaints. */
  note(text: string): void;
  /** The standard input, whole or a little more than `atMost` bytes. */
  readInput(atMost: number): Uint8Array;
  /** Wall-clock milliseconds, for progress only. */
  clock(): number;
  /**
   * Calls back at the first Ctrl-C or order to end, the next one kills; returns what ends the
   * listening.
   */
  onInterrupt(listener: () => void): () => void;
  exit(code: number): void;
}
