/** Maelstrom's workloads, each checked against what its documentation promises. */
import { edn, expectVerdicts, inTurn, same } from './check-cases.ts';

expectVerdicts([
  [
    'a broadcast that some node saw late',
    'valid',
    inTurn(same(0, 'broadcast', '6'), '1 read nil => []', '1 read nil => [6]'),
  ],
  [
    'a broadcast that the last read lacks',
    'invalid',
    inTurn(same(0, 'broadcast', '6'), '1 read nil => [6]', '1 read nil => []'),
  ],
  [
    'a set that converges, with an element that was never added',
    'invalid',
    inTurn(same(0, 'add', '6'), '1 read nil => [6 7]'),
    '--model=g-set',
  ],
  [
    'a counter whose final reads show the sum, and any of what timed out',
    'valid',
    inTurn(same(0, 'add', '-2'), '1 read nil => 0') +
      edn('2 invoke add 5', '2 info add 5') +
      finalReads('-2', '3'),
    '--model=pn-counter',
  ],
  [
    'a final read that shows another sum',
    'invalid',
    inTurn(same(0, 'add', '-2')) + finalReads('0'),
    '--model=pn-counter',
  ],
  [
    'a counter without a final read',
    'unknown',
    inTurn(same(0, 'add', '-2'), '1 read nil => 0'),
    '--model=g-counter',
  ],
  [
    'identifiers that differ',
    'valid',
    inTurn('0 generate nil => "n1-4"', '1 generate nil => "n2-4"'),
  ],
  [
    'an identifier that comes twice',
    'invalid',
    inTurn('0 generate nil => "n1-4"', '1 generate nil => "n1-4"'),
  ],
]);

/** Reads that Maelstrom marks as final. */
function finalReads(...answers: readonly string[]): string {
  return inTurn(...answers.map((answer) => `1 read nil => ${answer}`)).replaceAll(
    '}\n',
    ', :final? true}\n',
  );
}
