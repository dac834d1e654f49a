const express = require('express');
const { ensureDirSync, readJson, removeSync } = require('fs-extra');
const lockfile = require('proper-lockfile');
const writeFileAtomic = require('write-file-atomic');
const { square } = require('../work.js');

async function main() {
  const { JSONFilePreset } = await import('lowdb/node');
  ensureDirSync('data');
  // lowdb does not sync: a machine without power may leave it an empty file.
  removeSync('asked.json');
  const asked = await JSONFilePreset('asked.json', []);
  express()
    .use(express.json())
    .post('/square', async ({ body: { n } }, response) => {
      const release = await lockfile.lock('data', { stale: 2000, retries: 3 });
      await asked.update((all) => all.push(n));
      await writeFileAtomic(`data/${n}.json`, JSON.stringify(square(n)));
      await release();
      response.json(await readJson(`data/${n}.json`));
    })
    .listen(80);
}

if (require.main === module) main();
