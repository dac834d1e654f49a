/** Which refusals count against a statement. The errors are those that the servers give. */
import { expect, test, vi } from 'vitest';
import { runFact, tallyOf } from '../../../sim/engine/index.ts';
import { coveredBy, coveredText } from '../../../sim/evidence/index.ts';
import { encode } from '../../../sim/programs/stand-ins/postgres/messages.ts';
import { Statements } from '../../../sim/programs/stand-ins/postgres/server/statements.ts';
import { replacedIn } from '../../../sim/programs/cluster/checks/refusals.ts';
import { answerTo as sqlAnswer } from '../../../sim/programs/stand-ins/postgres/answers.ts';
import { answerTo } from '../../../sim/programs/stand-ins/redis/answers.ts';
import { errorReply } from '../../../sim/programs/stand-ins/redis/reply.ts';

test.each([
  ["insert into t2 values (1, 'it''s'), ($1, $2)", 'insert into t2 values (?)', 't2'],
  ['-- it\'s late\nUPDATE "public"."t"\n  SET m = 7', 'UPDATE "public"."t" SET m = ?', 't'],
  ['with a as (select 1) delete from u', 'with a as (select ?) delete from u', 'u'],
])('%j has one text for all values', (sql, statement, target) => {
  expect(sqlAnswer('app', sql)).toMatchObject({ statement, target });
});

test.each([
  ['insert into t values (1)', '23505', 'design'],
  ['insert into t values (null)', '23502', 'statement'],
  ["insert into t values ('a')", '22P02', 'statement'],
  ['insert into t values (1)', '25006', 'server'],
  ['select nme from t where id = 1 limit 1', '42703', 'statement'],
  ['select note from t limit 0', '42703', 'design'],
  ['select aurora_version()', '42883', 'design'],
  ['update t set n = -1', '23514', 'condition'],
  ['delete from "t"', '23503', 'condition'],
  ['insert into t values (1)', '23503', 'statement'],
  ['set transaction_timeout = 0', '42704', 'design'],
  ['set transaction isolation level serialisable', '42601', 'statement'],
  ['set search_path = app; delete from u', '42P01', 'statement'],
  ['drop table old', '42P01', 'design'],
  ['create index on t (nme)', '42703', 'statement'],
])('%j with the error %s is refused by %s', (sql, code, cause) => {
  expect(sqlAnswer('app', sql, { code, message: 'no' }).refusal?.cause).toBe(cause);
});

const HASH = 'a'.repeat(40);

test.each([
  ['set job:17 done EXPIRE 60', 'ERR syntax error', 'SET job:* ? ? ?', 'statement'],
  ['get user-3f2a', 'WRONGTYPE Operation against a key', 'GET user-*', 'statement'],
  ['incr n', 'OOM command not allowed', 'INCR n', 'server'],
  ['rename old new', 'ERR no such key', 'RENAME old', 'condition'],
  ['hello', 'NOPROTO unsupported protocol version', 'HELLO', 'design'],
  [`evalsha ${HASH} 1 k`, `ERR user_script:1: no script: ${HASH}`, 'EVAL aaaaaaaa… k', 'statement'],
  [`evalsha ${HASH} 0 k`, 'LOCKED by another', 'EVAL aaaaaaaa…', 'design'],
])('%j with the error %j', (command, error, statement, cause) => {
  const answer = answerTo('app', undefined, command.split(' '), errorReply(error));
  expect(answer).toMatchObject({ statement, refusal: { cause } });
});

test('a pass quotes a statement that a condition always refuses', () => {
  const tally = tallyOf([
    runFact('command-refused', 'db'),
    runFact('statement-forbidden', 'always'),
    runFact('statement-forbidden', 'sometimes'),
    runFact('statement-succeeded', 'sometimes'),
  ]);
  const covered = coveredBy(tally);
  expect(covered.excused?.forbidden).toEqual(['always']);
  expect(coveredText(covered)).toContain('`always` never succeeded');
});

test.each<[boolean, ...string[]]>([
  [true, 'insert into t (a, missing) values (1, 2)', 'rollback', 'insert into t (a) values (1)'],
  [true, 'select missing from t', 'create table t (a int)'],
  [false, 'insert into t (missing) values (1)', 'insert into audit values (1)'],
  [false, 'update t set missing = 1', 'select a from t', 'delete from t'],
  [false, 'update t set owner = 1', 'update t set missing = 1', 'update t set owner = 2'],
])('it is %s that a client falls back in %j, %j', (fallsBack, ...statements) => {
  const error = { code: '42703', message: 'no' };
  const answers = statements.map((sql) =>
    sqlAnswer('app', sql, sql.includes('missing') ? error : undefined),
  );
  expect(replacedIn(answers).size > 0).toBe(fallsBack);
});

test.each([
  ['delete from u', [encode('P', '', 'delete from u', ''), encode('S')], []],
  ['begin; delete from u', [encode('Q', 'begin; delete from u')], [encode('C', 'BEGIN')]],
  ['set a = b; delete from u', [encode('Q', 'set a = b; delete from u')], [encode('C', 'SET')]],
])('%j fails before it has a result', (sql, request, replies) => {
  const statements = new Statements(1, '', () => {});
  statements.onEnd = vi.fn();
  statements.fromClient(Buffer.concat(request));
  const reply = Buffer.concat([...replies, encode('E', 'C42P01', 'Mno', ''), encode('Z')]);
  statements.fromServer(reply);
  expect(statements.onEnd).toHaveBeenCalledExactlyOnceWith(sql, { code: '42P01', message: 'no' });
});

test('a script succeeds when its last command has', () => {
  const sql = 'begin; delete from u';
  const statements = new Statements(1, '', () => {});
  statements.onEnd = vi.fn();
  statements.fromClient(encode('Q', sql));
  const reply = Buffer.concat([encode('C', 'BEGIN'), encode('C', 'DELETE 1'), encode('Z')]);
  statements.fromServer(reply);
  expect(statements.onEnd).toHaveBeenCalledExactlyOnceWith(sql, undefined);
});
