'use strict';
module.exports = Object.values({ async client({ http }) { await http('http://app').get('/'); } })[0];
