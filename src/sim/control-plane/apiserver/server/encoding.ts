/** What Go's JSON encoder adds to and omits from the objects that the model stores. */

import { canonicalJson } from '../../../base/kernel/json';
import type { KubeObject } from '../../../kube/api/types';
import { KIND_VERSIONS } from '../kinds';
import { withField } from '../kinds/kind';

/**
 * Adds the zero values that JSON has and the stored object lacks. Components do not get them,
 * because the real ones speak protobuf.
 */
export function withZeroValues(object: KubeObject): KubeObject {
  const { spec, status, endpoints, ports } = Object(object);
  const withStatus = (zeros: object) => withField(object, 'status', { ...zeros, ...status });
  switch (`${object.apiVersion} ${object.kind}`) {
    case 'v1 Pod': {
      if (!Array.isArray(status?.conditions)) return object;
      const conditions = status.conditions.map((item: object) => ({
        lastProbeTime: null,
        ...item,
      }));
      return withField(object, 'status', { ...status, conditions });
    }
    case 'v1 Node':
      return status?.nodeInfo
        ? withStatus({ daemonEndpoints: { kubeletEndpoint: { Port: 0 } } })
        : object;
    case 'autoscaling/v2 HorizontalPodAutoscaler':
      return status ? withStatus({ currentMetrics: null }) : object;
    case 'autoscaling/v1 Scale':
      return spec.replicas === 0 ? withField(object, 'spec', {}) : object;
    case 'resource.k8s.io/v1 ResourceSlice':
      return withField(object, 'spec', { devices: null, ...spec });
    case 'discovery.k8s.io/v1 EndpointSlice':
      return withField(withField(object, 'endpoints', orNil(endpoints)), 'ports', orNil(ports));
    default:
      return object;
  }
}

function orNil(list: readonly unknown[] | null | undefined) {
  return list?.length ? list : null;
}

/** Lays out a response as the real server's text has it. Decoding that text would undo all of this. */
export function toGoJson(body: unknown): unknown {
  const { apiVersion, kind, metadata, items, rows, columnDefinitions } = Object(body);
  if (metadata === undefined || kind === 'APIGroupDiscoveryList') return body;
  const fields = body as object;
  const isStruct =
    /^(meta|metrics)\.k8s\.io\//.test(apiVersion) ||
    KIND_VERSIONS.some((builtIn) => builtIn.apiVersion === apiVersion);
  // A custom resource is a map, so its keys are sorted and nothing is omitted from its list.
  if (!isStruct)
    return JSON.parse(
      canonicalJson(
        'name' in metadata ? fields : { ...fields, metadata: { continue: '', ...metadata } },
      ),
    );
  if (kind === 'Table') {
    const full = rows.map(({ cells, object = null }: Record<string, unknown>) => ({
      cells,
      object,
    }));
    // The converter for kinds without a printer leaves an empty list nil.
    return { ...fields, rows: columnDefinitions[1]?.name === 'Created At' ? orNil(full) : full };
  }
  if (!Array.isArray(items)) return { kind, apiVersion, ...fields };
  if (kind === 'PartialObjectMetadataList') return { ...fields, items: orNil(items) };
  return { ...fields, items: items.map(({ apiVersion: _version, kind: _kind, ...rest }) => rest) };
}
