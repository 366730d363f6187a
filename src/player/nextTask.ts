/**
 * Yields to the event loop, so that messages, timers and rendering can run. A timer would wait four
 * milliseconds each time, and is throttled in a hidden tab.
 */
export function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}
