/** The errors that show a mistake in a program, whichever fault has led to them. */

const DEFECT = new RegExp(
  [
    // JavaScript, Python and Ruby. The errors of `fetch` only report a fault.
    /\bTypeError(?: \[\w+\])?: (?!fetch failed|terminated)/,
    // Without its message, a `TypeError` that another error quotes may be one of `fetch`.
    /\bTypeError\b(?!: )(?<!Error: .*)/,
    /\b(?:Assertion|Range|Reference)Error\b/,
    /\b(?:Attribute|Index|Key|Name|NoMethod|Recursion|UnboundLocal|ZeroDivision)Error\b/,
    /\b(?:dictionary|Set) changed size during iteration/,
    // Java.
    /(?:Arithmetic|ClassCast|ConcurrentModification|NullPointer|OutOfBounds)Exception\b/,
    /\bStackOverflowError\b/,
    // Go.
    /runtime error: |assignment to entry in nil map|interface conversion: /,
    /(?:send on|close of) (?:closed|nil) channel|fatal error: (?:concurrent map|all goroutines)/,
    // Rust.
    /index out of bounds|Option::unwrap\(\)|attempt to (?:divide by zero|\w+ with overflow)/,
    // Any language.
    /failed its assertion|\b[Aa]ssertion (?:.* )?failed/,
    /killed by SIG(?:BUS|FPE|SEGV)|is deadlocked/,
  ]
    .map(({ source }) => source)
    .join('|'),
);

/** `texts` name one error, as the message and the key of its violation do. */
export function showsDefect(...texts: readonly (string | undefined)[]): boolean {
  return texts.some((text) => text !== undefined && DEFECT.test(text));
}
