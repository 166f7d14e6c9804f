import type { useView } from '../../store/view.ts'
import type { Shown } from './shown.ts'

type View = ReturnType<typeof useView.getState>

/** The parts of the view state that a mirror copies from the presentation window. */
export type Look = Pick<
  View,
  'selected' | 'presenting' | 'predicting' | 'posedQuestion' | 'pane' | 'narrationOverride' | 'followedWord' | 'layers'
>

/**
 * A message between windows of this app. It never leaves the origin. Each presentation window has an ID, so that it is
 * not confused with another open window.
 */
export type Message =
  /** "here" announces a newly opened window or answers `who`. "left" announces that a window is closing. */
  | { readonly kind: 'here' | 'left'; readonly from: string }
  | { readonly kind: 'shown'; readonly from: string; readonly shown: Shown; readonly look: Look }
  /** An empty `to` addresses all windows. */
  | { readonly kind: 'who' | 'present' | 'show'; readonly to: string }
  | { readonly kind: 'run'; readonly to: string; readonly command: string }

const NAME = 'clusterscope.speaker'

export interface Channel {
  send: (message: Message) => void
  close: () => void
}

export function openChannel(hear: (message: Message) => void): Channel {
  const channel = new BroadcastChannel(NAME)
  channel.onmessage = ({ data }: MessageEvent<Message>) => hear(data)
  return { send: (message) => channel.postMessage(message), close: () => channel.close() }
}
