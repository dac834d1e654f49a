/** Numbers as histories write them, none of them rounded: what differs there stays different. */
import type { Value } from '../index.ts';

const shape = /^([+-]?)(\d+)(?:\.(\d*))?(?:[eE]([+-]?\d+))?$/;
/** A double has no more digits before its point, and nobody writes longer numbers. */
const mostDigits = 400;

/**
 * What a text such as `-12` or `1.5e3` stands for: a bigint for a whole number beyond 2^53, and for
 * what no double tells exactly an object with the digits. Null: the text is no number.
 */
export function exactNumber(text: string): Value {
  if (!shape.test(text)) return null;
  const value = Number(text);
  if (text.length < 16 && Number.isSafeInteger(value)) return value + 0;
  if (text.length > mostDigits) return { '#decimal': text };
  const { sign, digits, exponent } = normalForm(text);
  if (exponent >= 0 && exponent < mostDigits) {
    const whole = BigInt(`${sign}${digits}${'0'.repeat(exponent)}`);
    return Number.isSafeInteger(Number(whole)) ? Number(whole) : whole;
  }
  const reported = normalForm(String(value));
  if (reported.digits === digits && reported.exponent === exponent) return value;
  return { '#decimal': `${sign}${digits}e${exponent}` };
}

/** The digits without zeros at their ends, and the power of ten that the last one counts. */
function normalForm(text: string): { sign: string; digits: string; exponent: number } {
  const [, sign, whole = '', fraction = '', power = '0'] = shape.exec(text) ?? [];
  const all = `${whole}${fraction}`.replace(/^0+/, '');
  const digits = all.replace(/0+$/, '');
  if (digits === '') return { sign: '', digits: '0', exponent: 0 };
  const exponent = Number(power) - fraction.length + all.length - digits.length;
  return { sign: sign === '-' ? '-' : '', digits, exponent };
}
