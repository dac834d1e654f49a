/**
 * The commands for which the stand-in's reply differs from that of Redis 7.0, and why. The tests
 * check that each row is a recorded command, and that its reply still differs.
 */
const absent = 'not implemented, because no client library depends on it';

export const differences: Readonly<Record<string, string>> = {
  'INCRBYFLOAT f -5.3e2': 'decimal fractions are summed exactly, not with 64 binary digits',
  'LCS k1 k2': absent,
  'GEOADD g 13.361389 38.115556 Palermo': absent,
  'MEMORY USAGE missing': absent,
  'ACL WHOAMI': absent,
  'LATENCY LATEST': absent,
  'LOLWUT x': absent,
  'FUNCTION LIST': absent,
};
