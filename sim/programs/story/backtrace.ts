/** Recognizes the lines of a backtrace that a program prints one by one. */

/** Of Rust, Go, Python and Java: headings, and the names of functions without a place. */
const WITHOUT_PLACE = [
  /^stack backtrace:$|^note: .*RUST_BACKTRACE/,
  /^\d+: +(?:0x[\da-f]+ - |<.+>|\S+::|_\w+$|rust_begin_unwind$)/,
  /^goroutine \d+ \[.*\]:$|^created by \S+\.\S+ in goroutine/,
  /^Traceback \(most recent call last\):$/,
  /^\.\.\. \d+ more$/,
];
/** A call in Go, or a line of source in Python. They count only within a backtrace. */
const CALL = /^[\w./*()[\]-]+\(.*\)$|^ {4}/;
/** Each captures a file and a line. */
const WITH_PLACE = [
  /^at (?:.*\()?(\S+?\.[a-z]+|node:\S+?):(\d+)(?::\d+)?\)?$/,
  /^(\S+\.(?:go|s)):(\d+)(?: \+0x.*)?$/,
  /^File "(.+)", line (\d+)/,
  /^#\d+ +0x.* (\S+?):(\d+)(?::\d+)?$/,
];
/** Java and Node name the function before its place. */
const FUNCTION = /^at [^\s(]+(?= ?\()/;
/** Each pattern applies only to the files of its language: others may use these names freely. */
const LIBRARY_FILES = [
  /\/(?:rustc|\.cargo|rustlib)\/.*\.rs$/,
  /^node:|(?:^|\/)node_modules\//,
  /\/lib\/python[\d.]*\/.*\.py$/,
  /\/pkg\/mod\/.*\.(?:go|s)$/,
];
const JAVA_LIBRARY = /^at (?:java|jdk)\.[^ ]+\(\w+\.java:/;
/** A Go module may have these folders too, but the names of its functions begin with the module. */
const GO_LIBRARY_FILE = /(?:^|src\/)(?:runtime|net|reflect)\/.*\.(?:go|s)$/;
const GO_LIBRARY_CALL =
  /^(?:created by )?(?:panic\(|(?:runtime|net|reflect|internal|sync|time|os|syscall)[./])/;
const LONGEST_FRAME = 500;

interface Frame {
  /** `raft.py:12`, if it is in the user's code. */
  readonly place: string | null;
}

/** Null for any other line. `isWithin`: the line `before` it was part of a backtrace. */
export function frameIn(line: string, before: string, isWithin: boolean): Frame | null {
  const text = line.trim();
  if (text.length > LONGEST_FRAME) return null;
  for (const form of WITH_PLACE) {
    const [, file, number] = form.exec(text) ?? [];
    if (file === undefined) continue;
    const isLibrary =
      LIBRARY_FILES.some((library) => library.test(file)) ||
      JAVA_LIBRARY.test(text) ||
      (GO_LIBRARY_FILE.test(file) && GO_LIBRARY_CALL.test(before));
    if (isLibrary) return { place: null };
    const place = `${file.split('/').at(-1)}:${number}`;
    const name = FUNCTION.exec(text)?.[0];
    return { place: name === undefined ? place : `${name} (${place})` };
  }
  const isPart = WITHOUT_PLACE.some((form) => form.test(text)) || (isWithin && CALL.test(line));
  return isPart ? { place: null } : null;
}
