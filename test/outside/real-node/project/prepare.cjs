gc();
require('node:fs').mkdirSync('/data/ledger', { recursive: true });
require('node:fs').fsyncSync(require('node:fs').openSync('/data', 'r'));
