/** `kubectl kustomize`, and the build behind `-k`. */

import { formatYaml } from '../../../../base/text/yamlWriter';
import type { Manifest } from '../../../../kube/api/types';
import { fatal, type KubectlCommand, type Shell } from '../program';
import { buildFolder } from './build';
import { FIXES, type Refusal } from './errors';

/** Returns the objects of the kustomization in a folder, in the order in which kubectl gets them. */
export function buildKustomization(shell: Shell, folder: string): Manifest[] {
  const isFolder = (path: string) => shell.files(path && `${path}/`).length > 0;
  const result = buildFolder({ read: (path) => shell.read(path), isFolder }, folder);
  if ('refusal' in result) fatal(formatRefusal(result.refusal));
  for (const warning of result.warnings) shell.err(`${warning}\n`);
  return result.objects.map(({ manifest }) => manifest);
}

function formatRefusal({ file, line, field, message, fix }: Refusal): string {
  if (file === '') return message;
  return `${[`${file}:${line}`, field, message].filter(Boolean).join(': ')}\n${FIXES[fix]}`;
}

export const KUSTOMIZE_COMMAND: KubectlCommand = {
  name: 'kustomize',
  description: 'Print the objects of a kustomization',
  usage: '[FOLDER]',
  flags: {},
  unmodeledFlags:
    'output o enable-helm load-restrictor as-current-user enable-alpha-plugins env e helm-api-versions helm-command helm-debug helm-kube-version mount network network-name'.split(
      ' ',
    ),
  *run(shell) {
    if (shell.args.length > 1) fatal('specify one path to kustomization.yaml');
    const manifests = buildKustomization(shell, shell.args[0] ?? '.');
    shell.out(manifests.map((manifest) => formatYaml(manifest)).join('---\n'));
  },
};
