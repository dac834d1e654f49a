/** A program that prints the result of each function of `Date`, `Intl`, `Temporal` and `crypto`. */
export const HOST_CALLS = `
import crypto from 'node:crypto';
import { inspect } from 'node:util';
import vm from 'node:vm';

function call(name, work) {
  try {
    const result = work();
    const bytes = ArrayBuffer.isView(result) ? Buffer.from(result.buffer).toString('hex') : '';
    const isText = result?.[Symbol.toStringTag]?.startsWith('Temporal');
    console.log(name, isText ? String(result) : inspect(result, { depth: 1 }), bytes);
    return result;
  } catch (error) {
    console.log(name, error.name);
    return undefined;
  }
}

/** Calls each method and getter of \`owner\`, on a new \`self()\` if that is another object. */
function callAll(name, owner, argumentLists, self = () => owner) {
  for (const [key, { value, get }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
    if (key === 'constructor' || key === 'prototype') continue;
    const member = get === undefined ? value : call(name + '.' + key, () => self()[key]);
    if (typeof member !== 'function') continue;
    for (const given of argumentLists) call(name + '.' + key, () => member.apply(self(), given));
  }
}

const EMPTY = [[], [undefined, {}], [[]], ['default'], [[], { timeZone: undefined }]];
const TEXTS = ['01-15-2026', '15-Jan-2026', '2026-01-15 ', '2026-01T10:00', ['1/15/2026 10:00']];

const forDates = [...EMPTY, [99], [2026, 1], ...TEXTS.map((text) => [text])];
for (const given of forDates) call('Date', () => [new Date(...given).getTime(), Date(...given)]);
callAll('Date', Date, forDates);
callAll('Date', Date.prototype, forDates, () => new Date(1e12));

const forFormats = [[], [1234.5], [2, 'day'], [['a', 'b']], ['ä', 'z'], [0, 1e9], [{ hours: 2 }]];
callAll('Intl', Intl, EMPTY);
for (const name of Object.getOwnPropertyNames(Intl).filter((one) => Intl[one].prototype)) {
  const options = name === 'DisplayNames' ? { type: 'language' } : { timeStyle: 'full' };
  for (const [locales, more] of EMPTY) {
    const made = call(name, () => new Intl[name](locales, { ...options, ...more }));
    if (made) callAll(name, Intl[name].prototype, forFormats, () => made);
  }
}

for (const given of EMPTY) {
  const text = \`(...given) => [(1234.5).toLocaleString(...given), 1234n.toLocaleString(...given),
    'a'.localeCompare('ا', ...given), 'I'.toLocaleLowerCase(...given)].join()\`;
  call('primitives', () => vm.runInThisContext(text)(...given));
  call('a new context', () => vm.runInNewContext(text)(...given));
  call('a typed array', () => Float64Array.of(1234.5).toLocaleString(...given));
}

if ('Temporal' in globalThis) {
  const zoned = Temporal.Now.zonedDateTimeISO();
  const date = zoned.toPlainDate();
  const samples = [zoned, date, zoned.toInstant(), zoned.toPlainDateTime(), zoned.toPlainTime()];
  samples.push(date.toPlainYearMonth(), date.toPlainMonthDay(), new Temporal.Duration(0, 0, 0, 1));
  callAll('Now', Temporal.Now, [[], ['Asia/Tokyo']]);
  for (const sample of samples) {
    const { constructor: Kind } = sample;
    const lists = [...EMPTY, [sample], [sample, sample], [{ hours: 1 }], ['UTC']];
    callAll(Kind.name, Kind, lists);
    callAll(Kind.name, Kind.prototype, lists, () => sample);
  }
}

/** A call of one of these would end the test, because it is refused. */
const REFUSED = /^(?:generatePrime|encapsulate|setEngine|setFips)/;
const { privateKey } = crypto.generateKeyPairSync('ec', { namedCurve: 'P-256' });
const prime = crypto.getDiffieHellman('modp14').getPrime();
const forCrypto = [[], [Buffer.alloc(8)], ['sha256'], ['prime256v1'], ['modp14'], [prime]];
forCrypto.push(['sha256', Buffer.alloc(8), privateKey], ['aes', { length: 128 }], ['ed25519']);
for (const name of Object.getOwnPropertyNames(crypto)) {
  if (typeof crypto[name] !== 'function' || REFUSED.test(name)) continue;
  // From a number, these would make a prime.
  for (const given of /DiffieHellman/.test(name) ? forCrypto : [...forCrypto, [8]]) {
    const isClass = /^[A-Z]/.test(name);
    const made = call(name, () => (isClass ? new crypto[name](...given) : crypto[name](...given)));
    if (made?.generateKeys) call(name, () => made.generateKeys('hex'));
    if (made?.sign) call(name, () => made.update('a').sign(privateKey, 'hex'));
    if (made?.privateKey) call(name, () => made.privateKey.export({ format: 'jwk' }));
  }
}

call('a small buffer', () => Buffer.from('text'));
call('joined buffers', () => Buffer.concat([Buffer.from('a'), Buffer.allocUnsafe(2)]));
console.log('done');
`;
