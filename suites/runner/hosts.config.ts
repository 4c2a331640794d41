import { defineConfig } from 'vitest/config';

const MINUTE = 60_000;

/** `npm run test:hosts`. It has a configuration of its own, so that no other selection of tests starts these hosts. */
export default defineConfig({
  test: {
    include: ['lib/**/*.{vm,host}.test.ts'],
    fileParallelism: false,
    experimental: { viteModuleRunner: false, nodeLoader: false },
    reporters: 'verbose',
    testTimeout: 30 * MINUTE,
    hookTimeout: 45 * MINUTE,
  },
});
