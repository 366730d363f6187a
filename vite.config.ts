import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin, Visitor } from 'vite';
import { licences } from './scripts/viteLicences.ts';
import { lostLinks } from './scripts/viteLostLinks.ts';
import { offline } from './scripts/viteOffline.ts';
import { scenarios } from './scripts/viteScenarios.ts';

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

/** Only for runs that have an expression, and for whoever types one. */
const CEL = { name: 'library-cel', test: /node_modules\/@marcbachmann\/cel-js\//, priority: 6 };

/**
 * What is needed together is one file, with everything that it imports and no group above has: on a far line every
 * small file costs as much as a large one.
 */
const VISITS = [
  CEL,
  { name: 'library-yaml', test: /node_modules\/yaml\//, priority: 6 },
  {
    name: 'library-codemirror',
    test: /node_modules\/(?:@codemirror|@lezer|@marijn|style-mod|w3c-keyname|crelt)\//,
    priority: 6,
  },
  { name: 'first', test: /app\/first\.ts$/, priority: 5 },
  // With what home shares with the other pages, so that it fetches nothing of them.
  {
    name: 'page',
    test: /app\/(?:main|notices\/Notice)\.tsx?$|ui\/(?:Menu\.tsx|styles\/acting\.css)$/,
    priority: 4,
  },
  // What Lesson and Explore have in common: whoever is in one of them fetches nothing of the other. Cards and
  // their reasons come with the first click.
  {
    name: 'shared',
    test: /src\/ui\/(?![wW]hy|card|keptText|asking|axis|[cC]odeEditor)[^/]+$|node_modules\/d3-selection\/|app\/lesson\/(?:Sentence|segments|questions)\.tsx?$|sharing\/EditButton\.tsx$|components\/(?:explanation|kubelet\/types)\.ts$/,
    priority: 3,
  },
  // Figures read quantities too, and would fetch all verbs for it.
  { name: 'quantity', test: /src\/kube\/quantity\.ts$/, priority: 2.6 },
  // Likewise the ticks of an axis, for which they would fetch Explore.
  { name: 'axis', test: /src\/ui\/axis\.ts$/, priority: 2.6 },
  // Home and a lesson that is only watched do nothing to a run.
  { name: 'verbs', test: /src\/scenario\/packing\.ts$/, priority: 2.5 },
  { name: 'library-virtual', test: /node_modules\/@tanstack\//, priority: 2.5 },
  { name: 'note', test: /app\/gallery\/claims\.ts$/, priority: 2.5 },
  { name: 'Lesson', test: /app\/lesson\/LessonPage\.tsx$/, priority: 2 },
  {
    name: 'Stage',
    test: /app\/(?:stage\/Stage|lesson\/Questions|acting\/ActingBar|timeline\/extras)\.tsx$|network\/page\/Cutter\.tsx$/,
    priority: 2,
  },
  {
    name: 'etcd',
    test: /components\/etcd\/page\/(?:RingFigure|RaftPanel|LogPanel)\.tsx$/,
    priority: 1,
  },
  { name: 'laboratoryFigure', test: /laboratory\/page\/StoresFigure\.tsx$/, priority: 1.5 },
  { name: 'laboratoryPanel', test: /laboratory\/page\/Laboratory(?:Panel|Bar)\.tsx$/, priority: 1 },
  // Small things that are asked for one by one pack better together.
  ...Object.entries({
    apiserverCards: /apiserver\/page\/(?:ApiServerCard|ObjectCard|ObjectList|objectTexts)\./,
    controllersLanes: /controllers\/page\/(?:lanes\/\w+|ControllersCard|ManagerOptions)\.tsx?$/,
    controllersServices: /controllers\/page\/services\//,
    controllersCourse: /controllers\/page\/(?:WorkloadPanel|WhyShort|course\w+)\.tsx?$/,
    controllersReplicas:
      /controllers\/page\/(?:ReplicasFigure|RolloutFigure|r\w+Layout|workloadTexts|drawWorkload)\./,
  }).map(([name, test]) => ({ name, test, includeDependenciesRecursively: false })),
  {
    name: 'laboratoryTools',
    test: /components\/laboratory\/page\/(?:NoteIndex|CheckHistory|PbsExplorer|Twins|PlaneTable|OperationPart|LaboratoryCard)\.tsx$/,
    priority: 1,
  },
];

/** The same for the worker. Each group has what it imports and no earlier one has. */
const THREADS = [
  CEL,
  { name: 'thread', test: /player\/worker\.ts$/ },
  // Whoever has it first would otherwise be fetched by all who hash.
  { name: 'sha256', test: /kernel\/sha256\.ts$/ },
  // Laboratories have members of etcd as well.
  { name: 'members', test: /components\/etcd\/(?:sim\/(?:founding|member)|types)\.ts$/ },
  // What several parts of Kubernetes are made of. Else whoever comes first below would carry it for the others.
  {
    name: 'kube',
    test: /kube\/(?:client\/(?:leaderElection|recorder)|storage|quotas)\.ts$|controllers\/sim\/machinery\//,
  },
  ...['apiserver', 'scheduler', 'controllers', 'kubelet', 'kubectl', 'laboratory'].map((name) => ({
    name,
    test: new RegExp(`components/${name}/part\\.ts$`),
  })),
];

/** Of what a component is made of, page and worker each take what they use. */
const TREESHAKE = {
  moduleSideEffects: [{ test: /\/src\/(?:components|kernel)\/.*\.ts$/, sideEffects: false }],
};

/** Of a verb's record, what only the page and the reference read. */
const TOLD_ON_PAGE = new Set(['about', 'example', 'offers']);

/** A bundler drops no field of a record: the worker would carry every button's words in two languages. */
function verbsWithoutOffers(): Plugin {
  return {
    name: 'verbs-without-offers',
    transform: {
      filter: { id: /\/src\/components\/.*[vV]erbs\.ts$/ },
      handler(code) {
        const unread: { start: number; end: number }[] = [];
        new Visitor({
          CallExpression({ callee, arguments: [, record] }) {
            if (callee.type !== 'Identifier' || callee.name !== 'verb') return;
            for (const field of record?.type === 'ObjectExpression' ? record.properties : [])
              if (
                field.type === 'Property' &&
                field.key.type === 'Identifier' &&
                TOLD_ON_PAGE.has(field.key.name)
              )
                unread.push(field);
          },
        }).visit(this.parse(code));
        return unread.reduceRight(
          (rest, { start, end }) => rest.slice(0, start) + rest.slice(end).replace(/^\s*,/, ''),
          code,
        );
      },
    },
  };
}

/** The page reads a search's sentence and runs none of its probes, which would bring every component along. */
function pageWithoutComponents(): Plugin {
  return {
    name: 'page-without-components',
    apply: 'build',
    transform: {
      filter: { id: /\/src\/components\/list\.ts$/ },
      handler(code) {
        if (!code.includes('= LINES;')) this.error('COMPONENTS is no longer made of LINES');
        return code.replace('= LINES;', '= [];');
      },
    },
  };
}

/** The document itself asks for the page's own code: its entry would do so one journey later. */
function preloadPage(): Plugin {
  return {
    name: 'preload-page',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler: (_html, { bundle = {} }) =>
        Object.values(bundle)
          .filter((file) => file.type === 'chunk' && file.name === 'page')
          .map(({ fileName }) => ({
            tag: 'link',
            attrs: { rel: 'modulepreload', crossorigin: true, href: `./${fileName}` },
            injectTo: 'head',
          })),
    },
  };
}

const shipped = licences();

export default defineConfig({
  base: './',
  plugins: [
    react(),
    scenarios(),
    lostLinks(),
    shipped.page,
    contentSecurityPolicy(),
    preloadPage(),
    pageWithoutComponents(),
    offline(),
  ],
  worker: {
    format: 'es',
    plugins: () => [shipped.worker, verbsWithoutOffers()],
    // What a worker needs at once is one file: in pieces it would be larger.
    rolldownOptions: {
      treeshake: { ...TREESHAKE, manualPureFunctions: ['v'] },
      output: {
        codeSplitting: { groups: THREADS },
        // `npm run size` asks whose they are.
        chunkFileNames: ({ facadeModuleId }) =>
          `assets/${/\w+(?=\/part\.ts$)/.exec(facadeModuleId ?? '')?.[0] ?? '[name]'}-[hash].js`,
      },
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
      output: { codeSplitting: { groups: VISITS } },
      treeshake: TREESHAKE,
    },
  },
  preview: { port: 4173 },
});
