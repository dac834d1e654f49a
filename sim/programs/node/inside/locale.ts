/** Fixes the locale to en-US and the time zone to UTC, so that runs do not depend on the host. */
import { simulatedDate } from './date.ts';
import { hasTemporal } from './temporal.ts';

const LANGUAGE = 'en-US';
type Method = (this: unknown, ...given: unknown[]) => unknown;

/** An empty list or an unknown tag selects the host's locale, so every list ends with ours. */
function withFallback(locales: unknown = LANGUAGE): unknown {
  // V8 caches the formatter of a string, but not that of a list.
  if (locales === LANGUAGE || locales === 'en') return locales;
  return [...Intl.getCanonicalLocales(locales as string[]), LANGUAGE];
}

function inUtc(options: unknown = {}): unknown {
  if (options === null || (options as Intl.DateTimeFormatOptions).timeZone !== undefined)
    return options;
  return Object.create(Object(options) as object, { timeZone: { value: 'UTC' } });
}

const asGiven = (options: unknown): unknown => options;

/** Makes these the defaults of every Intl class. */
function setIntlDefaults(): void {
  const table = Intl as unknown as Record<
    string,
    (new (...given: unknown[]) => object) | undefined
  >;
  for (const name of Object.getOwnPropertyNames(Intl)) {
    const Real = table[name];
    if (typeof Real !== 'function' || Real.prototype === undefined || name === 'Locale') continue;
    const settle = name === 'DateTimeFormat' ? inUtc : asGiven;
    const Settled = {
      [name]: function (this: unknown, locales?: unknown, options?: unknown): object {
        return Reflect.construct(
          Real,
          [withFallback(locales), settle(options)],
          new.target ?? Settled,
        ) as object;
      },
    }[name] as unknown as new (...given: unknown[]) => object;
    Object.defineProperties(Settled, {
      prototype: { value: Real.prototype },
      supportedLocalesOf: { value: (Real as { supportedLocalesOf?: unknown }).supportedLocalesOf },
    });
    (Real.prototype as { constructor: unknown }).constructor = Settled;
    table[name] = Settled;
  }
}

/** Sets the defaults of a method whose arguments are a locale and options. */
function setDefaults(owner: object, name: string, settle = asGiven): void {
  const methods = owner as Record<string, Method>;
  const real = methods[name] as Method;
  const settled: Record<string, Method> = {
    [name](locales?: unknown, options?: unknown) {
      return real.call(this, withFallback(locales), settle(options));
    },
  };
  Object.defineProperty(owner, name, { value: settled[name], writable: true, configurable: true });
}

/** Without an argument, these methods would format the real time. */
function formatSimulatedTime(): void {
  const { prototype } = Intl.DateTimeFormat;
  const formatToParts = Reflect.get(prototype, 'formatToParts') as Method;
  // oxlint-disable-next-line typescript/unbound-method -- it is called with its formatter.
  const formatOf = Object.getOwnPropertyDescriptor(prototype, 'format')?.get as () => Method;
  Object.defineProperties(prototype, {
    format: {
      get(this: unknown): Method {
        const format = formatOf.call(this);
        return (date = simulatedDate.now()) => format(date);
      },
    },
    formatToParts: {
      value(this: unknown, date: unknown = simulatedDate.now()): unknown {
        return formatToParts.call(this, date);
      },
    },
  });
}

/** For a language that `service` does not know, this method would describe the host's. */
function setLocaleFallback(
  name: string,
  service: Pick<typeof Intl.Collator, 'supportedLocalesOf'>,
): void {
  const real = Reflect.get(Intl.Locale.prototype, name) as Method;
  Object.defineProperty(Intl.Locale.prototype, name, {
    value(this: Intl.Locale): unknown {
      const isKnown = service.supportedLocalesOf(this).length > 0;
      return real.call(isKnown ? this : new Intl.Locale(this, { language: 'en' }));
    },
  });
}

function setTemporalDefaults(): void {
  setDefaults(Temporal.Instant.prototype, 'toLocaleString', inUtc);
  for (const { prototype } of [
    Temporal.Duration,
    Temporal.PlainDate,
    Temporal.PlainDateTime,
    Temporal.PlainMonthDay,
    Temporal.PlainTime,
    Temporal.PlainYearMonth,
    Temporal.ZonedDateTime,
  ]) {
    setDefaults(prototype, 'toLocaleString');
  }
}

type Primitives = Pick<typeof globalThis, 'BigInt' | 'Number' | 'String'>;

/** Each `vm` context has its own prototypes of primitives. */
export function setPrimitiveDefaults({ BigInt, Number, String }: Primitives): void {
  setDefaults(Number.prototype, 'toLocaleString');
  setDefaults(BigInt.prototype, 'toLocaleString');
  setDefaults(String.prototype, 'toLocaleUpperCase');
  setDefaults(String.prototype, 'toLocaleLowerCase');
  const { localeCompare } = String.prototype;
  Object.defineProperty(String.prototype, 'localeCompare', {
    value: function (
      this: string,
      other: string,
      locales?: unknown,
      options?: Intl.CollatorOptions,
    ) {
      return localeCompare.call(this, other, withFallback(locales) as string[], options);
    },
    writable: true,
    configurable: true,
  });
}

/** For typed arrays, which are the host's, and would format their numbers as the host does. */
export function itemsToLocaleString(items: unknown, given: unknown[]): string {
  return [...(items as Iterable<number>)].toLocaleString(...(given as []));
}

setIntlDefaults();
formatSimulatedTime();
setLocaleFallback('getCollations', Intl.Collator);
setLocaleFallback('getNumberingSystems', Intl.NumberFormat);
if (hasTemporal) setTemporalDefaults();
for (const name of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString']) {
  setDefaults(Date.prototype, name, inUtc);
}
setPrimitiveDefaults({ BigInt, Number, String });
