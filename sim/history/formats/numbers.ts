/** Parses numbers without rounding, so that different numbers in a history stay different. */
import type { Value } from '../index.ts';

const shape = /^([+-]?)(\d+)(?:\.(\d*))?(?:[eE]([+-]?\d+))?$/;
/** More digits than the integer part of any double has. */
const mostDigits = 400;

/**
 * Parses a text such as `-12` or `1.5e3`. An integer beyond 2^53 becomes a bigint, and any other
 * number that a double would round becomes an object with its digits. Null if it is not a number.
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

/** The digits without leading and trailing zeros, and the power of ten of the last digit. */
function normalForm(text: string): { sign: string; digits: string; exponent: number } {
  const [, sign, whole = '', fraction = '', power = '0'] = shape.exec(text) ?? [];
  const all = `${whole}${fraction}`.replace(/^0+/, '');
  const digits = all.replace(/0+$/, '');
  if (digits === '') return { sign: '', digits: '0', exponent: 0 };
  const exponent = Number(power) - fraction.length + all.length - digits.length;
  return { sign: sign === '-' ? '-' : '', digits, exponent };
}
