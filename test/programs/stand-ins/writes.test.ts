/** Which statements count as wrong writes. The codes are those that Postgres gives. */
import { afterEach, expect, test, vi } from 'vitest';
import { BRIDGE } from '../../../sim/programs/node/bridge.ts';
import { encode } from '../../../sim/programs/stand-ins/postgres/messages.ts';
import { Statements } from '../../../sim/programs/stand-ins/postgres/server/statements.ts';
import { noteSql } from '../../../sim/programs/stand-ins/writes.ts';

afterEach(() => vi.unstubAllGlobals());

function notesOf(work: () => void): unknown[] {
  const noteWrite = vi.fn();
  vi.stubGlobal(BRIDGE, { noteWrite });
  work();
  return noteWrite.mock.calls;
}

test.each([
  ["insert into t2 values (1, 'it''s'), ($1, $2)", '42P01', 'insert into t2 values (?)'],
  ["-- it's late\nUPDATE t\n  SET m = 7", '42703', 'UPDATE t SET m = ?'],
  ['with a as (select 1) delete from u', '42P01', 'with a as (select ?) delete from u'],
  ['insert into t values (1)', '23505', null],
  ["insert into t values ('a')", '22P02', null],
  ['select * from migrations for update nowait', '42P01', null],
  ['drop table old', '42P01', null],
])('%j with the error %s', (sql, code, statement) => {
  const notes = notesOf(() => noteSql(sql, { code, message: 'no' }));
  expect(notes).toEqual(statement === null ? [] : [[statement, 'no']]);
});

test.each([
  ['delete from u', [encode('P', '', 'delete from u', ''), encode('S')], []],
  ['begin; delete from u', [encode('Q', 'begin; delete from u')], [encode('C', 'BEGIN')]],
  ['set a = b; delete from u', [encode('Q', 'set a = b; delete from u')], [encode('C', 'SET')]],
])('%j fails before it has a result', (sql, request, replies) => {
  const statements = new Statements(1, '', () => {});
  statements.onEnd = noteSql;
  statements.fromClient(Buffer.concat(request));
  const reply = Buffer.concat([...replies, encode('E', 'C42P01', 'Mno', ''), encode('Z')]);
  expect(notesOf(() => void statements.fromServer(reply))).toEqual([[sql, 'no']]);
});

test('a script succeeds when its last command has', () => {
  const sql = 'begin; delete from u';
  const statements = new Statements(1, '', () => {});
  statements.onEnd = noteSql;
  statements.fromClient(encode('Q', sql));
  const reply = Buffer.concat([encode('C', 'BEGIN'), encode('C', 'DELETE 1'), encode('Z')]);
  expect(notesOf(() => void statements.fromServer(reply))).toEqual([[sql, null]]);
});
