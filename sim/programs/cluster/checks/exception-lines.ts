/**
 * Reads what runtimes print when an exception ends a thread, a task or a callback. It goes by
 * their headings, because a program may also log the stack of an exception that it has handled.
 */

export interface PrintedException {
  readonly error: string;
  /** The innermost frame, if one was printed. */
  readonly place: string | undefined;
}

interface Format {
  readonly heading: RegExp;
  /** Both match the text from the heading on, and capture their result. */
  readonly error: RegExp;
  readonly place: RegExp;
}

const PYTHON_HEADINGS = [
  'Exception in thread [^"].*:$',
  'Exception in callback ',
  'Exception ignored in thread started by',
  '(?:Task|Future) exception was never retrieved',
  'Unhandled exception in client_connected_cb',
  String.raw`Fatal error: protocol\.\w+\(\) call failed`,
  'Exception (?:occurred|happened) during processing of request',
  'exception calling callback for <Future',
];

/** `recover` prints nothing, but these words come only from a panic of Go's runtime. */
const GO_PANICS = [
  'runtime error: (?:index out|slice bounds|invalid memory|integer divide|makeslice|hash of)',
  'assignment to entry in nil map',
  'interface conversion: ',
  '(?:send on|close of) (?:closed|nil) channel',
].join('|');
const GO_FRAME = /^panic\(.*\n.*\n(?:runtime\..*\n.*\n)*.*\n\t(\S+)/m;
const FRAME = /^[ \t]+at (.+)/m;

const FORMATS = {
  python: {
    heading: new RegExp(PYTHON_HEADINGS.join('|')),
    error: /^ {2}File .*\n(?: {4}.*\n| {2}\[.*\n)*([A-Za-z_][\w.]*(?:: .*)?)$/m,
    place: /^ {2}File (".*", line \d+).*\n(?: {4}.*\n| {2}\[.*\n)*\S/m,
  },
  java: {
    heading: /Exception in thread "/,
    error: /Exception in thread "[^"]*"\s+(\S.*)/,
    place: /^\tat (?!java\.base)(.+)/m,
  },
  ruby: {
    heading: /terminated with exception \(report_on_exception is true\)/,
    error: /^\S+:\d+:in [`'][^']*': (.+)/m,
    place: /^(\S+:\d+):in /m,
  },
  rust: {
    heading: /thread '[^']*' (?:\(\d+\) )?panicked at /,
    error: /panicked at (?:\S+:\n|(?='))(.+)/,
    place: /panicked at (\S+):\n/,
  },
  goServer: {
    heading: /http2?: panic serving /,
    error: /panic serving \S+ (.+)/,
    place: GO_FRAME,
  },
  goRecovered: {
    heading: new RegExp(`(?<!^panic: )(?:${GO_PANICS})`),
    error: new RegExp(`((?:${GO_PANICS}).*)`),
    place: GO_FRAME,
  },
  // Node prints nothing if the program has a handler, but most handlers print their event's name.
  node: {
    heading: /[Uu]ncaught ?[Ee]xception|[Uu]nhandled ?(?:[Pp]romise ?)?[Rr]ejection/,
    error: /^(?:.*\n)??.*?\b(\w*Error\b.*)\n +at /,
    place: FRAME,
  },
} satisfies Record<string, Format>;

const formats: readonly Format[] = Object.values(FORMATS);
const ANY_HEADING = new RegExp(formats.map(({ heading }) => heading.source).join('|'));

export function isHeading(line: string): boolean {
  return ANY_HEADING.test(line);
}

/** `lines` begin with a heading. Returns null if they do not name the exception. */
export function exceptionIn(lines: readonly string[]): PrintedException | null {
  const format = formats.find(({ heading }) => heading.test(lines[0] ?? ''));
  const text = lines.join('\n');
  const error = format?.error.exec(text)?.[1];
  return error === undefined ? null : { error, place: format?.place.exec(text)?.[1] };
}

/** Python prints a traceback line by line, so other threads can print much before its end. */
export function buriedExceptionIn([heading = '']: readonly string[]): PrintedException | null {
  if (!FORMATS.python.heading.test(heading)) return null;
  return { error: heading.replace(/:$/, ''), place: undefined };
}

/** For the stack of a JavaScript error. */
export function exceptionOfStack(stack: string): PrintedException {
  const [error = ''] = stack.split('\n', 1);
  return { error, place: FRAME.exec(stack)?.[1] };
}

/** What follows the message of a printed error: its frames, its fields and its causes. */
const AFTER_MESSAGE = /^(?:\s|[}\]]|caused by: |$)/i;
const NAME_AND_MESSAGE = /\b\w*Error(?: \[\w+\])*: .*/;

/** The first line of the last JavaScript error whose stack is in these prints, also inside JSON. */
export function errorPrintedLast(prints: readonly string[]): string | undefined {
  const all = prints.flatMap((text) => text.split(/\n|\\n/));
  // Lines such as "shutting down" may follow the error.
  const lines = all.slice(0, all.findLastIndex((line) => FRAME.test(line)) + 1);
  const last = lines.findLastIndex((line) => !AFTER_MESSAGE.test(line));
  const toFrame = lines.slice(last + 1).findIndex((line) => FRAME.test(line));
  if (last < 0 || toFrame < 0) return undefined;
  // The message of a failed assertion has several lines, of which the last is empty.
  const from = lines[last + toFrame] === '' ? 0 : last;
  const heading = lines.slice(from, last + 1).findLast((line) => NAME_AND_MESSAGE.test(line));
  return NAME_AND_MESSAGE.exec(heading ?? '')?.[0];
}
