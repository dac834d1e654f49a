/** Outside a simulation, these only pass calls through. `isSimulated` tells which is the case. */
import assert from 'node:assert/strict';
import { observe, operation } from 'schism/observe';

observe({ role: 'leader' });
assert.equal(await operation('read', 'x', () => 5), 5);
