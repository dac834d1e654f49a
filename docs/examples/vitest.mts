/** A vitest.config.ts that reruns a test when its simulated code changes. */
import { schism } from 'schism/vitest';

export default { plugins: [schism()] };
