// Preloaded into each Node that an outside test starts: V8 optimizes later and inlines less. Most
// of these processes end before optimized code has paid for itself. NODE_OPTIONS does not accept
// the flags, and after Node 20 the first one is gone.
const { setFlagsFromString } = require('node:v8');
const { isMainThread } = require('node:worker_threads');

if (isMainThread && process.version.startsWith('v20.')) {
  setFlagsFromString('--interrupt-budget=1000000');
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=200');
}
