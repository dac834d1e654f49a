'use strict';
module.exports = Object.values({ async client({ http }) {
  const api = http('http://localhost:3000');
  await api.get('/health');
} })[0];
