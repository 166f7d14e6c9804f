import { type AppCommand, isRunActive, keyCommands } from '../commands/keyCommands.ts'
import { findCommandForKeyEvent } from '../commands/keyEvents.ts'

/** The value sent to the host page when no step is left in a direction. */
const BOUNDARY_BY_COMMAND: Readonly<Record<string, string>> = { forward: 'end', back: 'start' }

/** Runs a step command. If no step is left, notifies the host page, which can then move on. */
function stepOrNotifyHost(command: AppCommand): void {
  if (command.enabled()) command.run()
  // The host can have any origin. The message reveals nothing that the host could not already see.
  else if (isRunActive() && command.id in BOUNDARY_BY_COMMAND)
    parent.postMessage({ type: 'clusterscope', at: BOUNDARY_BY_COMMAND[command.id] }, '*')
}

function handleKeyDown(event: KeyboardEvent): void {
  const command = findCommandForKeyEvent(event)
  if (command?.group !== 'steps') return
  event.preventDefault()
  // A held key stops at the end of the run instead of advancing the host's slides.
  if (!event.repeat || command.enabled()) stepOrNotifyHost(command)
}

/** Handles "forward" and "back" messages, and accepts them only from the host page. */
function handleHostMessage({ source, data }: MessageEvent<unknown>): void {
  if (source !== parent || typeof data !== 'object' || data === null) return
  const { type, go } = data as { readonly type?: unknown; readonly go?: unknown }
  if (type !== 'clusterscope' || (go !== 'forward' && go !== 'back')) return
  const command = keyCommands.find(({ id }) => id === go)
  if (command) stepOrNotifyHost(command)
}

/** Lets the keyboard and the host page step through the embedded run. Returns a cleanup function. */
export function listenForEmbedControls(): () => void {
  window.addEventListener('keydown', handleKeyDown)
  window.addEventListener('message', handleHostMessage)
  return () => {
    window.removeEventListener('keydown', handleKeyDown)
    window.removeEventListener('message', handleHostMessage)
  }
}
