import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { createChunking, PAGE_CHUNK } from './tools/build/viteChunks.ts';
import { licensesPlugins } from './tools/build/viteLicenses.ts';
import { notFoundPlugin } from './tools/build/viteNotFound.ts';
import { offlinePlugin } from './tools/build/viteOffline.ts';
import { scenariosPlugin } from './tools/build/viteScenarios.ts';

/** No request leaves the origin, no script but ours runs; relaxed only while developing, where Vite injects its client. */
const POLICY = [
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
        attrs: { 'http-equiv': 'Content-Security-Policy', content: POLICY },
        injectTo: 'head-prepend',
      },
    ],
  };
}

/** Of what a component is made of, page and worker each take what they use. */
const TREESHAKE = {
  moduleSideEffects: [
    { test: /\/src\/(?:actions|explain|i18n|sim|views)\/.*\.ts$/, sideEffects: false },
  ],
};

/** The document itself asks for the page's own code: its entry would do so one journey later. */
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

const shipped = licensesPlugins();
const chunking = createChunking();

export default defineConfig({
  base: './',
  plugins: [
    react(),
    scenariosPlugin(),
    notFoundPlugin(),
    shipped.page,
    contentSecurityPolicy(),
    preloadPage(),
    chunking.check,
    offlinePlugin(),
  ],
  worker: {
    format: 'es',
    plugins: () => [shipped.worker],
    // What a worker needs at once is one file: in pieces it would be larger.
    rolldownOptions: {
      treeshake: { ...TREESHAKE, manualPureFunctions: ['v'] },
      output: { codeSplitting: chunking.worker },
    },
  },
  build: {
    target: 'es2023',
    // Inlined assets would need data: sources that the policy does not allow.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    manifest: true,
    rolldownOptions: {
      // Running scenarios for their first pictures is most of the build, on purpose.
      checks: { pluginTimings: false },
      output: { codeSplitting: chunking.page },
      treeshake: TREESHAKE,
    },
  },
  preview: { port: 4173 },
});
