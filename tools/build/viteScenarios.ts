import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { importBundled } from './importBundled';
import { hashEngine } from './inputHashes';

type ScenarioModules = typeof import('./scenarioModules');

let scenarioModules: Promise<ScenarioModules> | undefined;
let engineHash: string | undefined;

/** Loads the part of the bundling that needs the simulation. All plugins share one copy. */
export function loadScenarioModules(): Promise<ScenarioModules> {
  scenarioModules ??= importBundled<ScenarioModules>('tools/build/scenarioModules.ts');
  return scenarioModules;
}

export function getEngineHash(): string {
  engineHash ??= hashEngine();
  return engineHash;
}

const SCENARIO_FILE =
  /(?:\.yaml|public\/guides\/[^/]+\/README\.md|public\/archive\/[^/]+\.revisions\.json)(?:\?|$)/;

/**
 * Compiles scenario files at build time. The page then needs neither the YAML library nor the
 * schemas for bundled scenarios, and an invalid one fails the build.
 *
 * | Import               | Gives                                                                   |
 * | -------------------- | ----------------------------------------------------------------------- |
 * | `x.yaml`             | the scenario; in a build also `headStart`, the URL of its first picture |
 * | `x.yaml?entry`       | its entry in the catalog                                                |
 * | `x.yaml?summary`     | its description                                                         |
 * | `x.yaml?digest`      | a lesson's digest                                                       |
 * | `x.yaml?passages`    | its text for search                                                     |
 * | `x.yaml?text`        | its source                                                              |
 * | `x.yaml?map`         | the home page's map, which imports each drawing as `x.yaml?map-0-en`    |
 * | `x.yaml?lab`         | the entry in the list of labs; also for a guide's `README.md`           |
 * | `x.yaml?document`    | the document before a seed is applied                                   |
 * | `ID.revisions.json`  | the revisions that the page does not have in another form               |
 */
export function scenariosPlugin(): Plugin {
  return {
    name: 'scenarios',
    enforce: 'pre',
    load: {
      filter: { id: SCENARIO_FILE },
      async handler(id) {
        const [file = '', query = ''] = id.split('?');
        this.addWatchFile(file);
        const { generateModule } = await loadScenarioModules();
        return generateModule({
          file,
          text: readFileSync(file, 'utf8'),
          query,
          engineHash: this.environment.mode === 'build' ? getEngineHash() : null,
        });
      },
    },
  };
}
