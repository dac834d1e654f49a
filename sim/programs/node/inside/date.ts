/**
 * `Date` on the program's simulated wall clock. It uses UTC, so that the host's zone has no effect.
 */
import { types } from 'node:util';
import { runtime } from '../runtime.ts';

const RealDate = Date;
const { parse: realParse, UTC } = RealDate;
const ISO_DATE = /^(?:[+-]\d\d)?\d{4}(?:-\d\d){0,2}$/;
const ISO_TIME = /^(?:[+-]\d\d)?\d{4}(?:-\d\d){0,2}T/i;
/** V8 ignores words before the first number, and what is in parentheses. */
const COMMENT = /\([^)]*\)?/g;
const ZONE_NAME = /\d.*(?<![a-z])(?:Z|UTC?|GMT|[ECMP][SD]T)(?![a-z])/is;
/** Only a sign after a time begins an offset, and not the dash in a date such as 01-15-2026. */
const OFFSET = /\d:(?:\d\d?(?:\.\d+)?(?:\s*[AP]M)?-|.*(?:\+|[\s,]-))/is;

/** V8 would read a string without a time zone in that of the host. */
function parse(given: unknown): number {
  const value = String(given);
  const asGiven = realParse(value);
  const text = value.replaceAll(COMMENT, ' ');
  // A date alone is UTC by definition.
  if (Number.isNaN(asGiven) || ISO_DATE.test(value)) return asGiven;
  if (ZONE_NAME.test(text) || OFFSET.test(text)) return asGiven;
  return realParse(ISO_TIME.test(text) ? `${text}Z` : `${text} UTC`);
}

/** The constructor also parses an object that converts to a string, such as an array. */
function isText(value: unknown): boolean {
  if (typeof value !== 'object' || types.isDate(value)) return typeof value === 'string';
  return typeof ((value as unknown as number) + 0) === 'string';
}

/** Converts constructor arguments to those that give the real `Date` the same instant. */
function realArguments(given: readonly unknown[]): unknown[] {
  if (given.length === 0)
    return runtime.current === null ? [] : [Math.floor(runtime.current.now())];
  if (given.length > 1) return [(UTC as (...parts: unknown[]) => number)(...given)];
  const [only] = given;
  return [isText(only) ? parse(only) : only];
}

function SimulatedDate(this: unknown, ...given: unknown[]): unknown {
  if (new.target === undefined) return new RealDate(...(realArguments([]) as [])).toString();
  const target = new.target === (SimulatedDate as unknown) ? RealDate : new.target;
  return Reflect.construct(RealDate, realArguments(given), target as typeof RealDate);
}

const prototype = RealDate.prototype as unknown as Record<string, (...given: unknown[]) => unknown>;

/** Makes local time equal UTC, by replacing each local method with its UTC counterpart. */
function useUniversalTime(): void {
  const parts = ['FullYear', 'Month', 'Date', 'Day', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];
  for (const part of parts) {
    for (const verb of ['get', 'set']) {
      const universal = prototype[`${verb}UTC${part}`];
      if (universal !== undefined) define(`${verb}${part}`, universal);
    }
  }
  define('getTimezoneOffset', () => 0);
  define('getYear', function (this: Date) {
    return this.getUTCFullYear() - 1900;
  });
  define('setYear', function (this: Date, given: unknown) {
    const year = Math.trunc(Number(given));
    return this.setUTCFullYear(year >= 0 && year <= 99 ? 1900 + year : year);
  });
  const { toISOString, toUTCString } = RealDate.prototype;
  const isInvalid = (date: Date) => Number.isNaN(date.getTime());
  define('toDateString', function (this: Date) {
    if (isInvalid(this)) return 'Invalid Date';
    const [day = '', date = '', month = '', year = ''] = toUTCString.call(this).split(/,? /);
    return `${day} ${month} ${date} ${year}`;
  });
  define('toTimeString', function (this: Date) {
    if (isInvalid(this)) return 'Invalid Date';
    return `${toISOString.call(this).slice(-13, -5)} GMT+0000 (Coordinated Universal Time)`;
  });
  define('toString', function (this: Date) {
    return isInvalid(this) ? 'Invalid Date' : `${this.toDateString()} ${this.toTimeString()}`;
  });
}

function define(name: string, method: (...given: never[]) => unknown): void {
  Object.defineProperty(RealDate.prototype, name, {
    value: method,
    writable: true,
    configurable: true,
  });
}

useUniversalTime();
Object.defineProperties(SimulatedDate, Object.getOwnPropertyDescriptors(RealDate));
Object.assign(SimulatedDate, {
  now: () => (runtime.current === null ? 0 : Math.floor(runtime.current.now())),
  parse,
});
define('constructor', SimulatedDate);

export const simulatedDate = SimulatedDate as unknown as DateConstructor;
