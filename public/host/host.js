// A page that drives an embedded Orrery and hears its answers. The messages: docs/embedding.md.
const frame = document.querySelector('iframe');
const address = new URL(frame.dataset.src, location.href);
// Orrery hears and tells only the page that its address names.
address.searchParams.set('origin', location.origin);

function note(arrow, message) {
  const line = document.createElement('li');
  line.textContent = `${arrow} ${JSON.stringify(message)}`;
  document.querySelector('ol').prepend(line);
}

function send(command) {
  const message = { orrery: 1, ...command };
  frame.contentWindow.postMessage(message, address.origin);
  note('→', message);
}

addEventListener('message', ({ source, origin, data }) => {
  // Any window may post to this one: only the frame is believed.
  if (source !== frame.contentWindow || origin !== address.origin || data?.orrery !== 1) return;
  note('←', data);
  if (data.type === 'height') frame.height = data.height;
  if (data.type === 'ready') for (const button of buttons) button.disabled = false;
  if (data.type === 'answer')
    document.querySelector('output').textContent =
      `The question of step ${data.step} was answered ${data.right ? 'rightly' : 'wrongly'}.`;
});

const buttons = document.querySelectorAll('button');
for (const button of buttons) {
  button.disabled = true;
  button.addEventListener('click', () => send(JSON.parse(button.value)));
}

// Last, so that no message comes before somebody listens.
frame.src = address;
