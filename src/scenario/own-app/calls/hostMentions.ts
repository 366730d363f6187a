/**
 * Finds the host names in a setting, a command line or a configuration file. A word counts only
 * where a host can stand: `postgres` in `POSTGRES_USER=postgres` or in `postgres://db` is none.
 */

export interface HostMention {
  /** In lower case. */
  readonly host: string;
  readonly port?: number | undefined;
  /** The variable, key or flag that has it as its value, or ''. */
  readonly key: string;
  /** It stands in a URL, or under a key for a host, so it is one even if no Service has its name. */
  readonly isSurelyHost?: boolean;
  /** It is an nginx `upstream`, which stands for other hosts. */
  readonly isAlias?: true;
  /** It is a `backup` or `down` server of such an upstream. */
  readonly isSpare?: boolean;
  /** The variable whose whole value is this address, if a running pod can read that. */
  readonly variable?: string;
}

const HOST = String.raw`(?<host>[a-z0-9][a-z0-9.-]{0,252})(?![\w.-])`;
const PORT = String.raw`(?::(?<port>\d{1,5})\b)`;
const createPattern = (source: string): RegExp => new RegExp(source, 'gi');

/** A URL, or Go's `user:password@tcp(host)`. */
const URL_HOST = createPattern(
  String.raw`(?:\/\/|@tcp\()(?:[^\s/]{0,256}@)?${HOST}${PORT}?(?![^\s/]{0,256}@)`,
);
const UPSTREAM = createPattern(String.raw`^\s*upstream +${HOST}`);
/** Other forms that may name a host whatever their key is. */
const ADDRESSES = [
  String.raw`(?<![\w./-])${HOST}${PORT}(?![\w.@-])`,
  String.raw`(?<![\w.-])(?=[a-z0-9.-]{1,200}\.svc\b)${HOST}${PORT}?`,
  // The first operand of a tool that waits for a host.
  String.raw`\b(?:nc|ncat|nslookup|ping|telnet|curl|wget)(?: +(?:-\S+|\d+))* +${HOST}(?:[ :](?<port>\d{1,5})\b)?`,
].map(createPattern);

/** `key=host`, `key: host`, `"key": "host"` and `--key host`. */
const ASSIGNMENT = createPattern(
  String.raw`(?<![\w.-])(?<key>[\w.-]{1,100})(?=["']?(?: *[=:] *| +)["'[]{0,2}${HOST}${PORT}?(?!:))`,
);
/** The kubelet sets this variable for each Service in the pod's namespace. */
const SERVICE_VARIABLE = /\$[({]?(?<name>[A-Z0-9_]{1,63})_SERVICE_HOST\b/g;
const ONLY_HOST = new RegExp(String.raw`^${HOST}${PORT}?(?:\/.*)?$`, 'i');

/** The keys below are matched as words, such as `db host` for `DB_HOST` or `dbHost`. */
const HOST_KEY =
  /(?:^h|(?:host|hostname|host name|server|addr|address|url|uri|endpoint|upstream|broker|source|target)s?)$/;
const SURE_HOST_KEY = /(?:host|hostname|addr|address)$/;
/** A variable may have any other name, as in `REDIS=redis`. */
const OTHER_KEY =
  /(?:user|password|passwd|pass|pwd|name|database|\w db|driver|type|connection|dialect|engine|vendor|client|provider|protocol|scheme|schema|profiles?|active|env|environment|mode|role|topic|queue|bucket|index|namespace|group|id|prefix|path|dir|image|key|token|secret|app|realm|tag|label)$/;
/** These name the callers of a program, or its own address. */
const INCOMING_KEY =
  /\b(?:cors|origins?|allowed|trusted|redirect|callback|advertised?|listen|listeners|bind|no proxy|server name|(?:frontend|client|site|public|app base|app) url)\b/;

function toWords(key: string): string {
  return key
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/[\W_]+/g, ' ')
    .trim()
    .toLowerCase();
}

/** `key` is the name of a variable or of a ConfigMap's entry. */
export function listSettingHosts(key: string, value: string): HostMention[] {
  const words = toWords(key);
  if (INCOMING_KEY.test(words)) return [];
  const mayBeHost = isHostKey(key) || !OTHER_KEY.test(words);
  const items = mayBeHost ? value.trim().split(/ *, */) : [];
  const whole = items.flatMap((item) =>
    toMention(ONLY_HOST.exec(item), key, SURE_HOST_KEY.test(words) || /:\d{2,}$/.test(item)),
  );
  return [...whole, ...listTextHosts(value).map((mention) => ({ ...mention, key }))];
}

/** Reads a script, a command line or a configuration file. */
export function listTextHosts(text: string): HostMention[] {
  return removeComments(text)
    .split('\n')
    .flatMap((line): HostMention[] => {
      const key = /^[\s"'-]*([\w.-]+)/.exec(line)?.[1] ?? '';
      if (INCOMING_KEY.test(toWords(key))) return [];
      const assignments = [...line.matchAll(ASSIGNMENT)].filter(({ groups }) =>
        isHostKey(groups?.key ?? ''),
      );
      const addresses = ADDRESSES.flatMap((pattern) => [...line.matchAll(pattern)]);
      const variables = [...line.matchAll(SERVICE_VARIABLE)].map(({ groups }) => ({
        host: (groups?.name ?? '').toLowerCase().replaceAll('_', '-'),
        key,
      }));
      const spare = findSpareServer(line);
      const aliases = [...line.matchAll(UPSTREAM)].flatMap((it) => toMention(it, key));
      return [
        ...aliases.map((it) => ({ ...it, isAlias: true })),
        ...[...line.matchAll(URL_HOST)].flatMap((it) => toMention(it, key, true)),
        ...[...addresses, ...assignments]
          .flatMap((it) => toMention(it, key))
          .map((it) => ({ ...it, isSpare: it.host === spare })),
        ...variables,
      ];
    });
}

function findSpareServer(line: string): string | undefined {
  const [, server, options = ''] = /\bserver +([\w.-]+)([^;]{0,200})/.exec(line) ?? [];
  return /\s(?:backup|down)\b/.test(options) ? server : undefined;
}

function isHostKey(key: string): boolean {
  const words = toWords(key);
  // nginx has `proxy_pass` and `fastcgi_pass`, where others keep a password in `db_pass`.
  return words.endsWith('pass') ? /^(?:proxy|grpc|\w+gi) pass$/.test(words) : HOST_KEY.test(words);
}

function toMention(
  match: RegExpMatchArray | null,
  key: string,
  isSurelyHost = false,
): HostMention[] {
  const { host, port } = match?.groups ?? {};
  if (host === undefined) return [];
  return [{ host: host.toLowerCase(), port: port ? Number(port) : undefined, key, isSurelyHost }];
}

/** Knows the comments of shells, YAML, nginx, INI files, SQL, JavaScript and XML. */
function removeComments(text: string): string {
  return text
    .replace(/(?<=^|\s)\/\*[\s\S]*?(?:\*\/|$)|<!--[\s\S]*?(?:-->|$)/g, '')
    .replace(/(?<=^|[\s;])(?:#|\/\/).*|^[ \t]*(?:;|-- ).*/gm, '');
}
