/** Turns the files of a kubelet's folder into pods (pkg/kubelet/config/file.go, common.go). */

import { canonicalJson } from '../../base/kernel/json';
import { memoizeByText } from '../../base/kernel/memoize';
import { formatYamlError, readYaml } from '../../base/text/yamlReader';
import { listApiObjectReferences } from '../../control-plane/apiserver/admission/nodeRestriction';
import { getPodQos, podKind } from '../../control-plane/apiserver/kinds/podKind';
import { validateObject } from '../../control-plane/apiserver/kinds/validation';
import { decodeAs } from '../../control-plane/apiserver/server/decoding';
import type { Pod } from '../../kube/api/types';
import { decodeFields } from '../../kube/component-base/configFile';
import type { FileTree } from '../../kube/component-base/files';
import { HASH_ANNOTATION, hashStaticPod, SOURCE_ANNOTATION } from '../../nodes/kubelet/mirrorPod';
import { readTextFile } from '../../nodes/kubelet/runtime/fileSystem';
import { getBaseName, getParent } from '../../nodes/shell/files';

/** Texts by path, in sorted order. Subfolders and names that start with a dot are skipped. */
export function listManifestFiles(files: FileTree, folder: string): Record<string, string> {
  const paths = Object.keys(files).filter(
    (path) => path === folder || (getParent(path) === folder && getBaseName(path)[0] !== '.'),
  );
  return Object.fromEntries(
    paths.sort().flatMap((path) => {
      const text = readTextFile(files, path);
      return text === null ? [] : [[path, text]];
    }),
  );
}

const decodePod = memoizeByText((text): Pod | Error => {
  const yaml = readYaml(text);
  if ('error' in yaml) return new Error(formatYamlError(yaml.error, text));
  const shape = { $: '', apiVersion: 'string', kind: 'string' };
  const head = decodeFields<Partial<typeof shape>>(yaml.value ?? {}, shape);
  if (head instanceof Error) return head;
  const { apiVersion, kind } = head;
  if (!kind || !apiVersion)
    return new Error(
      `Object '${kind ? 'apiVersion' : 'Kind'}' is missing in '${JSON.stringify(yaml.value).slice(0, 2_000)}'`,
    );
  if (kind !== 'Pod' || apiVersion !== 'v1')
    return new Error(
      `no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/api/legacyscheme/scheme.go:30"`,
    );
  const { value, error } = decodeAs('Pod', yaml.value);
  if (error !== '') return new Error(error);
  const { metadata = {}, spec } = value as Partial<Pod>;
  const pod = { apiVersion, kind, metadata, spec: { containers: [], ...spec } } as Pod;
  return podKind.applyDefaults(pod) as Pod;
});

/** A comment or the order of keys does not change the pod's UID. Any field does. */
function toStaticPod(decoded: Pod, node: string, path: string): Pod | Error {
  const { name, namespace, labels, annotations } = decoded.metadata;
  if (!name) return new Error('invalid pod: name is needed for the pod');
  const uid = hashStaticPod(canonicalJson([decoded, node, path]));
  const metadata = {
    name: `${name}-${node}`,
    namespace: namespace || 'default',
    uid,
    ...(labels && { labels }),
    annotations: { ...annotations, [HASH_ANNOTATION]: uid, [SOURCE_ANNOTATION]: 'file' },
  };
  const tolerations = [
    ...(decoded.spec.tolerations ?? []),
    { operator: 'Exists', effect: 'NoExecute' },
  ];
  const object = {
    ...decoded,
    metadata,
    spec: { ...decoded.spec, nodeName: node, tolerations },
  } as unknown as Pod;
  const input = { object, before: null, subresource: '', nameRule: podKind.name };
  const errors = validateObject(podKind, input, podKind.validate);
  if (errors.length > 0)
    return new Error(
      `invalid pod: [${errors.map(({ field, message }) => `${field}: ${message}`).join(' ')}]`,
    );
  const [reference] = listApiObjectReferences(object.spec);
  if (reference !== undefined) return new Error(`static pods may not reference ${reference}`);
  return { ...object, status: { phase: 'Pending', qosClass: getPodQos(object.spec) } };
}

const getPodsOfText = memoizeByText(() => new Map<string, Pod | Error>());

export function readManifest(node: string, path: string, text: string): Pod | Error {
  const [pods, key] = [getPodsOfText(text), `${node}:${path}`];
  const decoded = decodePod(text);
  if (decoded instanceof Error)
    return new Error(
      `${path}: couldn't parse as pod(${decoded.message}), please check config file`,
    );
  const pod = pods.get(key) ?? toStaticPod(decoded, node, path);
  pods.set(key, pod);
  return pod;
}
