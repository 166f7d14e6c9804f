import { type Command, isOpen, keyCommands } from '../keyCommands.ts'
import { commandFor } from '../keys.ts'

/** The value sent to the host page when no step is left in a direction. */
const AT: Readonly<Record<string, string>> = { forward: 'end', back: 'start' }

/** Runs a step command. If no step is left, notifies the host page, which can then move on. */
function step(command: Command): void {
  if (command.enabled()) command.run()
  // The host can have any origin. The message reveals nothing that the host could not already see.
  else if (isOpen() && command.id in AT) parent.postMessage({ type: 'clusterscope', at: AT[command.id] }, '*')
}

function press(event: KeyboardEvent): void {
  const command = commandFor(event)
  if (command?.group !== 'steps') return
  event.preventDefault()
  // A held key stops at the end of the run instead of advancing the host's slides.
  if (!event.repeat || command.enabled()) step(command)
}

/** Handles "forward" and "back" messages, and accepts them only from the host page. */
function hear({ source, data }: MessageEvent<unknown>): void {
  if (source !== parent || typeof data !== 'object' || data === null) return
  const { type, go } = data as { readonly type?: unknown; readonly go?: unknown }
  if (type !== 'clusterscope' || (go !== 'forward' && go !== 'back')) return
  const command = keyCommands.find(({ id }) => id === go)
  if (command) step(command)
}

/** Lets the keyboard and the host page step through the embedded run. Returns a cleanup function. */
export function stepWithPageAround(): () => void {
  window.addEventListener('keydown', press)
  window.addEventListener('message', hear)
  return () => {
    window.removeEventListener('keydown', press)
    window.removeEventListener('message', hear)
  }
}
