/** Scenario results as JUnit XML, which most CI servers can display. */
import { maskSecrets } from '../support/io/index.ts';

/** The result of one scenario. */
export interface TestCase {
  readonly file: string;
  readonly name: string;
  /** Wall-clock time. */
  readonly seconds: number;
  /** An unfinished run or an invalid scenario is an error, not a failure. */
  readonly kind: 'passed' | 'failure' | 'error' | 'skipped';
  /** The problems, most important first. For a pass: what was not tested. */
  readonly lines: readonly string[];
}

export function junitText(cases: readonly TestCase[]): string {
  const numberOf = (kind: TestCase['kind']) => cases.filter((one) => one.kind === kind).length;
  const seconds = cases.reduce((sum, one) => sum + one.seconds, 0);
  const counts =
    `tests="${cases.length}" failures="${numberOf('failure')}" errors="${numberOf('error')}" ` +
    `skipped="${numberOf('skipped')}" time="${seconds.toFixed(3)}"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${counts}>`,
    `  <testsuite name="schism" ${counts}>`,
    ...cases.map(testCase),
    '  </testsuite>',
    '</testsuites>',
    '',
  ].join('\n');
}

/**
 * Some CI servers show only the `message` attribute and others only the body, so both are filled.
 */
function testCase({ file, name, seconds, kind, lines }: TestCase): string {
  const attributes = { classname: className(file), name, file, time: seconds.toFixed(3) };
  const words = Object.entries(attributes).map(([key, value]) => `${key}="${escaped(value)}"`);
  const head = `    <testcase ${words.join(' ')}`;
  const body = lines.map(escaped).join('\n');
  if (kind === 'passed') {
    return body === ''
      ? `${head}/>`
      : `${head}>\n      <system-out>${body}</system-out>\n    </testcase>`;
  }
  const inside = `<${kind} message="${escaped(lines[0] ?? '')}">${body}</${kind}>`;
  return `${head}>\n      ${inside}\n    </testcase>`;
}

/**
 * `scenarios.raft.figure-8`. CI servers treat the last part as the class and the rest as its
 * package.
 */
function className(file: string): string {
  const parts = file.replace(/\.ya?ml$/i, '').split(/[/\\]+/);
  const names = parts.filter((part) => !/^(\.*|-|[A-Za-z]:)$/.test(part));
  return names.map((part) => part.replaceAll('.', '_')).join('.') || 'stdin';
}

/**
 * XML 1.0 forbids control characters even when escaped, and attributes lose unescaped line breaks.
 */
function escaped(text: string): string {
  const signs: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '"': '&quot;' };
  return maskSecrets(text)
    .replaceAll(/[&<"]/g, (sign) => signs[sign] ?? '')
    .replaceAll(']]>', ']]&gt;')
    .replaceAll(/[^\t\n\r\u0020-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu, '\uFFFD')
    .replaceAll(/[\t\n\r]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}
