/** The workload as a simulated program. Arguments: the intended symptom, and the verbs. */
import { setTimeout as sleep } from 'node:timers/promises';
import { observe } from 'schism/observe';
import { workload } from './workload.ts';

const [intended, ...verbs] = process.argv.slice(2);
const load = workload('server', 7000, verbs);

for (let answered = 0; answered < 12; await sleep(500)) {
  const result = await load.round();
  if (result === 'answered') observe({ answered: ++answered });
  // A server that is down or waits for its disk may be silent.
  else if (result === 'hang' && intended !== 'hang') load.close();
  else if (result !== 'closed') observe({ symptom: result });
}
