/**
 * Drives the system's Firefox and WebKitGTK, because Playwright only drives its own patched builds.
 * Both take the commands of W3C WebDriver: Firefox over Marionette, WebKitGTK over HTTP.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect } from '@playwright/test';

/** Marionette's name of each command, and its HTTP method and path. */
const ROUTES = {
  Navigate: ['POST', 'url'],
  ExecuteScript: ['POST', 'execute/sync'],
  PerformActions: ['POST', 'actions'],
  SetWindowRect: ['POST', 'window/rect'],
  GetWindowHandles: ['GET', 'window/handles'],
  TakeScreenshot: ['GET', 'screenshot'],
} as const;

export interface Driver {
  send(command: keyof typeof ROUTES, parameters?: object): Promise<unknown>;
  stop(): Promise<void>;
}

export interface Engine {
  readonly name: string;
  /** The Debian package of each program that it needs. */
  readonly packages: Readonly<Record<string, string>>;
  start(): Promise<Driver>;
}

export const ENGINES: readonly Engine[] = [
  { name: 'Firefox', packages: { 'firefox-esr': 'firefox-esr' }, start: startFirefox },
  {
    name: 'WebKit',
    packages: { WebKitWebDriver: 'webkit2gtk-driver', Xvfb: 'xvfb' },
    start: startWebKit,
  },
];

/** A script may wait for a whole run, which takes long on a busy machine. */
const CAPABILITIES = { timeouts: { script: 180_000 } };
const START_TIMEOUT = { timeout: 60_000 };

const FIREFOX_PREFERENCES = {
  // With port 0, Firefox picks a free port and writes it to the profile.
  'marionette.port': 0,
  // Firefox's own services stay off the network: no name is resolved, and the site needs none.
  'network.dns.disabled': true,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'dom.push.connection.enabled': false,
};

export function findMissingPackages({ packages }: Engine): string[] {
  const folders = (process.env.PATH ?? '').split(delimiter);
  return Object.entries(packages)
    .filter(([program]) => !folders.some((folder) => existsSync(join(folder, program))))
    .map(([, name]) => name);
}

/** The processes of one browser, with a home folder of their own. */
class Processes {
  readonly home = mkdtempSync(join(tmpdir(), 'orrery-browser-'));
  private readonly children: ChildProcess[] = [];

  start(program: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): ChildProcess {
    const child = spawn(program, args, {
      env: { ...process.env, HOME: this.home, ...env },
      stdio: ['ignore', 'pipe', 'ignore'],
      // In a process group, so that `stop` reaches the browser's own children.
      detached: true,
    });
    child.stdout.resume();
    this.children.unshift(child);
    return child;
  }

  /** Stops the processes if the session cannot be opened. */
  async connect(openSession: () => Promise<Driver['send']>): Promise<Driver> {
    try {
      return { send: await openSession(), stop: () => this.stop() };
    } catch (error) {
      await this.stop();
      throw error;
    }
  }

  private async stop(): Promise<void> {
    for (const child of this.children) {
      if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) continue;
      process.kill(-child.pid);
      await once(child, 'exit');
    }
    rmSync(this.home, { recursive: true, force: true, maxRetries: 5 });
  }
}

function startFirefox(): Promise<Driver> {
  const processes = new Processes();
  const { home } = processes;
  const preferences = Object.entries(FIREFOX_PREFERENCES).map(
    ([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`,
  );
  writeFileSync(join(home, 'user.js'), preferences.join(''));
  processes.start('firefox-esr', ['--headless', '--marionette', '--no-remote', '--profile', home], {
    MOZ_HEADLESS_WIDTH: '2560',
    MOZ_HEADLESS_HEIGHT: '1440',
  });
  return processes.connect(async () => {
    const readPort = () => Number(readFileSync(join(home, 'MarionetteActivePort'), 'utf8'));
    await expect(() => expect(readPort()).toBeGreaterThan(0)).toPass(START_TIMEOUT);
    const request = await connectMarionette(readPort());
    await request('NewSession', CAPABILITIES);
    return (command, parameters = {}) =>
      request(command, command === 'TakeScreenshot' ? { full: false } : parameters);
  });
}

/** Marionette sends each message as `LENGTH:JSON`, and begins with a greeting. */
async function connectMarionette(port: number) {
  const socket = connect(port, '127.0.0.1');
  const chunks: AsyncIterator<Buffer> = socket[Symbol.asyncIterator]();
  let buffer = Buffer.alloc(0);
  async function readMessage(): Promise<unknown> {
    for (;;) {
      const start = buffer.indexOf(':') + 1;
      const end = start + Number(buffer.toString('ascii', 0, start - 1));
      if (start > 0 && buffer.length >= end) {
        const text = buffer.toString('utf8', start, end);
        buffer = buffer.subarray(end);
        return JSON.parse(text);
      }
      const chunk = await chunks.next();
      if (chunk.done) throw new Error('Firefox closed the connection');
      buffer = Buffer.concat([buffer, chunk.value]);
    }
  }
  await readMessage();
  let id = 0;
  return async (command: string, parameters: object): Promise<unknown> => {
    id += 1;
    const text = JSON.stringify([0, id, `WebDriver:${command}`, parameters]);
    socket.write(`${Buffer.byteLength(text)}:${text}`);
    const [, , error, result] = (await readMessage()) as [1, number, object | null, object | null];
    if (error !== null) throw new Error(`${command}: ${JSON.stringify(error)}`);
    return result !== null && 'value' in result ? result.value : result;
  };
}

async function startWebKit(): Promise<Driver> {
  const processes = new Processes();
  const port = await findFreePort();
  async function request(method: string, path: string, parameters: object): Promise<unknown> {
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, {
      method,
      body: method === 'GET' ? null : JSON.stringify(parameters),
    });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path}: ${JSON.stringify(value)}`);
    return value;
  }
  return processes.connect(async () => {
    // Xvfb picks a free display and prints its number.
    const screen = processes.start('Xvfb', ['-displayfd', '1', '-screen', '0', '2560x1440x24']);
    const [display] = await once(screen.stdout ?? screen, 'data');
    processes.start('WebKitWebDriver', [`--port=${port}`], {
      DISPLAY: `:${Number(display)}`,
    });
    await expect(() => request('GET', 'status', {})).toPass(START_TIMEOUT);
    const { sessionId } = (await request('POST', 'session', {
      capabilities: { alwaysMatch: CAPABILITIES },
    })) as {
      sessionId: string;
    };
    return (command, parameters = {}) => {
      const [method, path] = ROUTES[command];
      return request(method, `session/${sessionId}/${path}`, parameters);
    };
  });
}

async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
