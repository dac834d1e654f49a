module.exports = {
  output: 'standalone',
  // Nothing reads source maps here, and there is no second build.
  experimental: { turbopackSourceMaps: false, turbopackFileSystemCacheForBuild: false },
};
