/** Links of engine 16: each shipped guide solved, and work in two starting clusters. */

import { expect } from 'vitest';
import { testCases } from '../support/testCases';
import { runScript } from './commandLine';
import { readRecorded } from './recorded';

/** The link carries its own copy of the guide, whose first two checks expect OpenSSL 3.0's `CN = jane`. */
const NEW_USER_GOALS = ['unmet', 'unmet', 'met', 'met', 'met'];

const links = readRecorded<{ name: string; link: string }[]>('engine-16-links.json');
/** CI has one guide on empty machines, one in a running cluster, and both starting clusters. */
const AT_NIGHT = ['kubeadm-cluster', 'second-scheduler'];

testCases(links, ({ name }) => !AT_NIGHT.includes(name))(
  'a link keeps its commands, pods and met goals: $name',
  async ({ name, link, ...recorded }) => {
    const { outcome, checklist } = JSON.parse((await runScript('sim', [link, '--json'])).stdout);
    expect({
      failed: outcome?.kubectl.commands.map(({ failed }: { failed: boolean }) => failed),
      pods: outcome?.pods.active,
      goals: checklist?.goals.map(({ status }: { status: string }) => status),
    }).toEqual(name === 'new-user' ? { goals: NEW_USER_GOALS } : recorded);
  },
);
