/**
 * `npm run soak:slice -- COMMIT`: a few parts of the soaks, chosen by the commit. Only a violation
 * of safety or a wrong checker fails it, so a failure is a bug, although perhaps an older one.
 */
import { createHash } from 'node:crypto';
import { checkersInPartsOf } from './checkers.ts';
import { histories } from './histories.ts';
import { multiPaxos } from './multi-paxos.ts';
import { pbft } from './pbft.ts';
import { raft } from './raft.ts';

/** Each soak with the parts in a slice. A part's number is its seed. */
const sliced = [
  ['checkers', checkersInPartsOf(1), 300],
  ['histories', histories, 100],
  ['raft', raft, 20],
  ['multi-paxos', multiPaxos, 20],
  ['pbft', pbft, 6],
] as const;
const SLICES = 100;

const [commit = ''] = process.argv.slice(2);
const slice = createHash('sha256').update(commit).digest().readUInt32BE() % SLICES;
console.log(`Slice ${slice} of ${SLICES}. To repeat it: npm run soak:slice -- ${commit}`);

for (const [name, soak, parts] of sliced) {
  const first = slice * parts;
  let total = 0;
  for (let seed = first; seed < first + parts; seed++) {
    const { done, alarms = [], mayBeLuck = false } = await soak.run(seed, soak.amount);
    total += done;
    for (const alarm of alarms) {
      console.log(`${mayBeLuck ? 'NOTICE' : 'FAILED'} ${name}, seed ${seed}: ${alarm}`);
      if (!mayBeLuck) process.exitCode = 1;
    }
  }
  if (total < parts) throw new Error(`the parts of ${name} from ${first} on have checked nothing`);
  console.log(
    `${name}, seeds ${first} to ${first + parts - 1}: ${total.toLocaleString('en')} ${soak.what}`,
  );
}
