import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { createChunking, PAGE_CHUNK } from './tools/build/viteChunks.ts';
import { jsxRuntimePlugin } from './tools/build/viteJsxRuntime.ts';
import { licensesPlugins } from './tools/build/viteLicenses.ts';
import { notFoundPlugin } from './tools/build/viteNotFound.ts';
import { offlinePlugin } from './tools/build/viteOffline.ts';
import { precomputePlugin } from './tools/build/vitePrecompute.ts';
import { emptyCoursePlugin, publicFilesPlugin } from './tools/build/vitePublicFiles.ts';
import { scenarioPlugins } from './tools/build/viteScenarios.ts';
import { scriptSourcesPlugins } from './tools/build/viteScriptSources.ts';
import { workerEntryPlugin } from './tools/build/viteWorkerEntry.ts';

/**
 * Allows only same-origin requests and scripts. The development server omits the policy, because
 * Vite injects its client there.
 */
const CONTENT_SECURITY_POLICY = [
  "default-src 'self'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  "font-src 'self'",
  "connect-src 'self'",
  "worker-src 'self'",
  "object-src 'none'",
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

function contentSecurityPolicy(): Plugin {
  return {
    name: 'content-security-policy',
    apply: 'build',
    transformIndexHtml: () => [
      {
        tag: 'meta',
        attrs: { 'http-equiv': 'Content-Security-Policy', content: CONTENT_SECURITY_POLICY },
        injectTo: 'head-prepend',
      },
    ],
  };
}

/**
 * Marks these modules as free of side effects, so that the page and the worker each bundle only the
 * exports that they use.
 */
const TREESHAKE = {
  moduleSideEffects: [
    { test: /\/src\/(?:actions|diagnosis|explain|i18n|sim|views)\/.*\.ts$/, sideEffects: false },
  ],
};

/**
 * Preloads the page chunk from index.html. The entry script would request it one round trip later.
 */
function preloadPage(): Plugin {
  return {
    name: 'preload-page',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler: (_html, { bundle = {} }) =>
        Object.values(bundle)
          .filter((file) => file.type === 'chunk' && file.name === PAGE_CHUNK)
          .map(({ fileName }) => ({
            tag: 'link',
            attrs: { rel: 'modulepreload', crossorigin: true, href: `./${fileName}` },
            injectTo: 'head',
          })),
    },
  };
}

const licenses = licensesPlugins();
const { scenarios, data } = scenarioPlugins();
const chunking = createChunking();
const scriptSources = scriptSourcesPlugins();

export default defineConfig({
  base: './',
  plugins: [
    react(),
    jsxRuntimePlugin(),
    scenarios,
    data,
    publicFilesPlugin(),
    emptyCoursePlugin(),
    notFoundPlugin(),
    licenses.page,
    contentSecurityPolicy(),
    preloadPage(),
    chunking.check,
    scriptSources.page,
    offlinePlugin(),
    precomputePlugin(),
  ],
  worker: {
    format: 'es',
    plugins: () => [data, licenses.worker, scriptSources.worker, workerEntryPlugin()],
    // The code that a worker needs at startup is one file, because several files would be larger in
    // total.
    rolldownOptions: {
      // The list of stored starts waits for the scenarios' parser, which is intended.
      checks: { pluginTimings: false },
      treeshake: { ...TREESHAKE, manualPureFunctions: ['v'] },
      output: { codeSplitting: chunking.worker },
    },
  },
  build: {
    // The oldest supported browsers, which have `popover` and `URL.canParse`; see docs/hosting.md.
    target: ['safari17', 'ios17', 'firefox125', 'chrome120', 'edge120'],
    // Inlined assets would need data: sources that the policy does not allow.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    manifest: true,
    rolldownOptions: {
      // Much of the time goes to compiling scenarios. That is intended, so the warning is off.
      checks: { pluginTimings: false },
      // The first load lists hundreds of file names, and hexadecimal hashes compress better.
      output: { codeSplitting: chunking.page, hashCharacters: 'hex' },
      treeshake: TREESHAKE,
    },
  },
  preview: { port: 4173 },
});
