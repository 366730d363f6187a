/** Limits a process group to a share of one core, as a cgroup would but without privileges. Linux only. */

import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

/** How long the group runs before its use is measured again. */
const TURN_MS = 20;
/** `/proc` counts CPU time in hundredths of a second. */
const CLOCK_TICK_MS = 10;
const RESCAN_MS = 1_000;

export interface CpuQuota {
  /** Lets the group run freely again. Resolves to what it has used, and in what time. */
  end(): Promise<{ readonly cpuMs: number; readonly wallMs: number }>;
}

/** `pid` is a member of the group, which the caller must have started. */
export function limitProcessGroup(pid: number, share: number): CpuQuota {
  const group = readStat(pid)?.group;
  if (group === undefined || group === readStat(process.pid)?.group)
    throw new Error(`process ${pid} has no process group of its own`);
  const signal = (name: NodeJS.Signals) => process.kill(-group, name);
  const resume = () => signal('SIGCONT');
  const meter = createCpuMeter(group);
  let isEnding = false;
  async function enforce() {
    const startedAt = performance.now();
    let cpuMs = 0;
    for (let from = startedAt; !isEnding; from = performance.now()) {
      await sleep(TURN_MS);
      signal('SIGSTOP');
      const usedMs = meter();
      cpuMs += usedMs;
      // Time that was not used is not saved up, so that no burst exceeds a turn.
      const owedMs = usedMs / share - (performance.now() - from);
      if (owedMs > 0) await sleep(owedMs);
      resume();
    }
    return { cpuMs, wallMs: performance.now() - startedAt };
  }
  process.once('exit', resume);
  const enforcing = enforce().finally(() => process.off('exit', resume));
  return {
    end() {
      isEnding = true;
      return enforcing;
    },
  };
}

/** Returns a function that gives the group's CPU milliseconds since its previous call. */
function createCpuMeter(group: number): () => number {
  const ticksByPid = new Map<number, number>();
  let scannedAt = Number.NEGATIVE_INFINITY;
  function measure(): number {
    if (performance.now() - scannedAt > RESCAN_MS) {
      scannedAt = performance.now();
      for (const pid of readdirSync('/proc').map(Number).filter(Number.isInteger))
        if (!ticksByPid.has(pid) && readStat(pid)?.group === group) ticksByPid.set(pid, 0);
    }
    let added = 0;
    for (const [pid, before] of ticksByPid) {
      const ticks = readStat(pid)?.ticks ?? before;
      ticksByPid.set(pid, ticks);
      added += ticks - before;
    }
    return added * CLOCK_TICK_MS;
  }
  measure();
  return measure;
}

/** Returns null if the process has ended. The fields are those of proc_pid_stat(5). */
function readStat(pid: number): { readonly group: number; readonly ticks: number } | null {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The second field is the program's name, which may contain spaces and parentheses.
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
    const getField = (number: number) => Number(fields[number - 3]);
    return { group: getField(5), ticks: getField(14) + getField(15) };
  } catch {
    return null;
  }
}
