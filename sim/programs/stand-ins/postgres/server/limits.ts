/** The errors of the real server that are limits of Schism, and so no bug of a program. */

const HOST = 'the simulated server cannot use the files, commands or network of this machine';

const LIMITS: readonly (readonly [RegExp, string])[] = [
  [/^could not .*: Operation not permitted$/, HOST],
  [/^could not (?:establish connection|connect to (?:server|the publisher|publisher))/, HOST],
  [/^could not load library/, 'the simulated server loads no interpreter but PL/pgSQL'],
  [/^extension ".*" is not available/, 'install its package (apt-cache search postgresql NAME)'],
  [
    /^(?:logical decoding requires|replication slots can only be used if) "?wal_level/,
    "for replication slots, give postgres() the option settings: { wal_level: 'logical' }",
  ],
  [
    /^number of requested standby connections exceeds/,
    'replication connections are not simulated; pg_logical_slot_get_changes() is',
  ],
];

/** Returns a remedy to append to the error message, or null if the error is no limit. */
export function limitAdvice(message: string): string | null {
  const [, advice] = LIMITS.find(([pattern]) => pattern.test(message)) ?? [];
  return advice === undefined ? null : `; ${advice}`;
}
