/** Keeps docs/removed-flags.md true. What each effect is, the tests of that feature show. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Release } from '../../../../../src/sim/kube/api/release';
import { parseManagerFlags } from '../../../../../src/sim/kube/config/managerFlags';
import { getComponentId } from '../../../../../src/sim/kube/config/topology';
import { getProgramContext } from '../../../../../src/sim/machines/os/connections';
import { PROGRAMS } from '../../../../../src/sim/machines/os/programs';
import { describeMissingFlags } from '../../../../../src/sim/machines/programs/flags/missingFlags';
import { readClusterSpec } from '../../../../../src/sim/machines/tool/nodeState';
import { getHostFiles, readKubelet } from '../../../../../src/sim/nodes/host/access';
import { getManifestPath } from '../../../../support/controlPlane';
import { openNodeShell } from '../os/nodeShell';

const PAGE = readFileSync('docs/removed-flags.md', 'utf8');
const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'] as const;

/** Reads the manual's table for a component: the first word of the result of each flag. */
function readResults(component: string): Record<string, string> {
  const section = PAGE.split('\n## ').find((text) => text.startsWith(`${component}\n`)) ?? '';
  const rows = [...section.matchAll(/^\| (`--.*?) +\| (\w+)/gm)];
  return Object.fromEntries(
    rows.flatMap(
      ([, flags = '', result = '']) =>
        flags.match(/--[\w-]+/g)?.map((flag) => [flag, result]) ?? [],
    ),
  );
}

/** Fields that only repeat the command line, or that a member with data does not use. */
const ECHOES = ['flags', 'isAlone', 'peer'];

/**
 * Starts the program once without each flag of its manifest, and returns the manual's word for what
 * differs.
 */
function removeEachFlag(component: (typeof COMPONENTS)[number]): Record<string, string> {
  const { entities } = openNodeShell().cluster.world;
  const now = 10e6;
  const state = readKubelet(entities, 'cp-1');
  if (state === null) throw new Error('cp-1 has no files');
  const machine = { state, entities, now, cluster: readClusterSpec(entities) };
  const files = getHostFiles(state);
  const manifest = files[getManifestPath(component)]?.text ?? '';
  const flags = manifest.match(/(?<=^ +- )--.*/gm) ?? [];
  const start = (given: readonly string[]) => {
    const launch = {
      ...getProgramContext(machine, getComponentId(component, 'cp-1'), ''),
      ...{ argv: [component, ...given], tag: /image: .*:(.*)/.exec(manifest)?.[1] ?? '' },
      ...{ hostname: 'cp-1', cwd: '/', env: {}, takenSockets: [], account: '', mounts: [], files },
    };
    const { settings, ignored = [] } = PROGRAMS[component].start(launch);
    const text = JSON.stringify(settings ?? null, (key, value) => {
      if (key === 'line') return parseManagerFlags(value, machine.cluster.kube?.release as Release);
      return ECHOES.includes(key) ? undefined : value;
    });
    return { text, notices: [...ignored, ...describeMissingFlags(component, launch)] };
  };
  const usual = start(flags);
  expect(usual.notices).toEqual([]);
  const classify = (flag: string) => {
    const { text, notices } = start(flags.filter((other) => other !== flag));
    if (text === 'null' || /"controllerError":"[^"]/.test(text)) return 'exits';
    if (notices.length > 0) return 'notice';
    return text === usual.text ? 'none' : 'effect';
  };
  return Object.fromEntries(flags.map((flag) => [flag.replace(/=.*/, ''), classify(flag)]));
}

describe("removing one of kubeadm's flags", () => {
  test.each(COMPONENTS)('from %s does what the manual says', (component) => {
    expect(removeEachFlag(component)).toEqual(readResults(component));
  });

  test('tells the terminal if the effect is not simulated', () => {
    const { sh } = openNodeShell();
    expect(
      sh('sed -i /--requestheader-client-ca-file/d $M/kube-controller-manager.yaml; sleep 5'),
    ).toMatch(
      /^Warning: Orrery: kube-controller-manager runs without --requestheader-client-ca-file, [^\n]*\n$/,
    );
  });
});
