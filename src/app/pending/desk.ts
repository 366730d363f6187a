import { createStore, useStore } from 'zustand';
import { type Orrery, useOrrery } from '../../ui/orrery';
import type { DumpAsk, Findings } from './dumpThread';

/** What lies on the tool's desk: in memory alone, and still there for whoever comes back from Explore. */
interface Laid extends Findings {
  readonly files: readonly File[];
  /** The key of the pod; '' = none. */
  readonly picked: string;
  readonly release: string;
}
interface Desk extends Laid {
  read(files: readonly File[]): void;
  paste(text: string, name?: string): void;
  pick(key: string, release?: string): void;
  clear(): void;
}

const EMPTY: Laid = {
  files: [],
  picked: '',
  release: '',
  progress: null,
  line: null,
  summary: null,
  diagnosis: null,
  replicas: null,
  runnable: null,
  failure: '',
};

/** It comes with this code: by the time of the first dump there may be no network. */
let thread: Worker | null = start();
let tickets = 0;

function start(): Worker {
  const worker = new Worker(new URL('./dumpThread.ts', import.meta.url), {
    type: 'module',
    name: 'orrery-dump',
  });
  worker.addEventListener('error', () => {
    thread = null;
  });
  return worker;
}

function send(ask: DumpAsk, hear: (news: Partial<Findings>) => void): void {
  const ticket = ++tickets;
  thread ??= start();
  thread.onmessage = ({ data }) => data.ticket === ticket && hear(data.news);
  thread.onerror = ({ message }) =>
    hear({ progress: null, failure: message || 'the reader could not be fetched' });
  thread.postMessage({ ticket, ask });
}

function createDesk() {
  return createStore<Desk>((set, get) => ({
    ...EMPTY,
    read(files) {
      set({ ...EMPTY, files, progress: 0 });
      send({ type: 'read', files }, (news) => {
        set({ ...news, release: news.summary?.release ?? '' });
        const first = news.summary?.pods[0];
        if (first?.isWaiting) get().pick(first.key);
      });
    },
    paste: (text, name = '') => get().read([new File([text], name)]),
    pick(key, release = get().release) {
      set({ picked: key, release, failure: '' });
      send({ type: 'pod', key, release }, set);
    },
    clear() {
      set(EMPTY);
      send({ type: 'forget' }, set);
    },
  }));
}

const desks = new WeakMap<Orrery, ReturnType<typeof createDesk>>();

export function useDesk(): Desk {
  const orrery = useOrrery();
  const desk = desks.get(orrery) ?? createDesk();
  desks.set(orrery, desk);
  return useStore(desk);
}
