/** Writes the simulated server's responses as the bytes that a real server sends. */

import type { IncomingMessage } from 'node:http';
import { formatYaml } from '../../sim/base/text/yamlWriter';
import { withDescriptions } from '../../sim/clients/kubectl/cli/descriptions';
import { toGoJson } from '../../sim/control-plane/apiserver/server/encoding';
import {
  DEFAULT_OUTPUT,
  isPrettyPrint,
  JSON_TYPE,
  negotiateOutput,
  YAML_TYPE,
} from '../../sim/control-plane/apiserver/server/mediaTypes';
import { OPENAPI_V2_PROTOBUF_TYPE } from '../../sim/control-plane/apiserver/server/openapiV2';
import type { ApiResponse } from '../../sim/kube/api/api';
import { withColumnDescriptions } from './columnDescriptions';
import { encodeOpenApiV2 } from './openApiProtobuf';

export type WireRequest = Pick<IncomingMessage, 'url' | 'headers'>;

/**
 * Returns a complete response's content type and bytes. A client that asks for protobuf objects
 * gets JSON, which client-go reads because of the content type.
 */
export function serializeResponse(
  { url = '/', headers: { accept, 'user-agent': userAgent } }: WireRequest,
  { code, body, headers }: ApiResponse,
): { readonly type: string; readonly content: string | Uint8Array } {
  if (typeof body === 'string') return { type: 'text/plain; charset=utf-8', content: body };
  const value = code < 400 ? toWireBody(url, body as object) : body;
  const { mediaType, isPretty } = negotiateOutput(accept) ?? DEFAULT_OUTPUT;
  const isYaml = mediaType === YAML_TYPE && !url.startsWith('/openapi/');
  const type = headers?.['content-type'] ?? (isYaml ? YAML_TYPE : JSON_TYPE);
  if (type === OPENAPI_V2_PROTOBUF_TYPE) return { type, content: encodeOpenApiV2(body as object) };
  if (type === YAML_TYPE) return { type, content: formatYaml(value) };
  const indent = isPretty || isPrettyPrint(url, userAgent) ? 2 : 0;
  return { type, content: `${JSON.stringify(value, null, indent)}\n` };
}

/** Takes the body of a successful response to `url`, or the object of a watch event. */
export function toWireBody(url: string, body: object): unknown {
  return url.startsWith('/openapi/v3/')
    ? withDescriptions(body)
    : withColumnDescriptions(url, toGoJson(body));
}
