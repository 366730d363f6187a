/** An HTTPS client for the real API server and for `orrery serve`. */

import { Agent, request } from 'node:https';
import { parse } from 'yaml';
import type { HttpServer } from '../../../tests/support/httpCases';

export interface RawRequest {
  readonly method: string;
  readonly path: string;
  /** A string is sent as it is, anything else as JSON. */
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface RawResponse {
  readonly code: number;
  readonly type: string;
  readonly warnings: readonly string[];
  /** Parsed if it is JSON or YAML. A watch gives a list of events. */
  readonly body: unknown;
}

export class ApiClient {
  private readonly agent: Agent;

  constructor(private readonly server: HttpServer) {
    this.agent = new Agent({ keepAlive: true, ca: server.certificate });
  }

  send({ method, path, body, headers: extra }: RawRequest): Promise<RawResponse> {
    const text = typeof body === 'string' ? body : JSON.stringify(body);
    const headers = {
      authorization: `Bearer ${this.server.token}`,
      'user-agent': 'differential/1',
      'content-length': Buffer.byteLength(text ?? ''),
      ...(text !== undefined && { 'content-type': 'application/json' }),
      ...extra,
    };
    const { agent, server } = this;
    return new Promise((resolve, reject) => {
      const options = { host: '127.0.0.1', port: server.port, agent, method, path, headers };
      const sent = request(options, (response) => {
        const type = response.headers['content-type'] ?? '';
        const warnings = response.headersDistinct.warning ?? [];
        response.toArray().then((chunks) => {
          const body = parseBody(Buffer.concat(chunks).toString(), type);
          resolve({ code: response.statusCode ?? 0, type, warnings, body });
        }, reject);
      });
      sent.on('error', reject).end(text);
    });
  }

  /** Sends a request that must succeed. */
  async require(sent: RawRequest): Promise<unknown> {
    const { code, body } = await this.send(sent);
    if (code >= 300) throw new Error(`${sent.method} ${sent.path}: ${JSON.stringify(body)}`);
    return body;
  }

  close(): void {
    this.agent.destroy();
  }
}

function parseBody(text: string, type: string): unknown {
  if (type.includes('yaml')) return parse(text, { version: '1.1' });
  if (!type.includes('json') || text === '') return text;
  try {
    return JSON.parse(text);
  } catch {
    return text
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
  }
}
