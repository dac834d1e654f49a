module.exports = {
  output: 'standalone',
  // A faster build. The tests of frameworks run a minified one.
  experimental: { turbopackMinify: false, turbopackFileSystemCacheForBuild: false },
};
