import type { ViewState } from '../../../store/view.ts'
import type { PresentationState } from './presentationState.ts'

/** The parts of the view state that a mirror copies from the presentation window. */
export type MirroredViewState = Pick<
  ViewState,
  | 'selected'
  | 'presenting'
  | 'revealsFuture'
  | 'posedQuestion'
  | 'pane'
  | 'narrationOverride'
  | 'followedWord'
  | 'layers'
>

/**
 * A message between windows of this app. It never leaves the origin. Each presentation window has an ID, so that it is
 * not confused with another open window.
 */
export type SpeakerViewMessage =
  /** "here" announces a newly opened window or answers `who`. "left" announces that a window is closing. */
  | { readonly kind: 'here' | 'left'; readonly from: string }
  | {
      readonly kind: 'shown'
      readonly from: string
      readonly shown: PresentationState
      readonly look: MirroredViewState
    }
  /** An empty `to` addresses all windows. */
  | { readonly kind: 'who' | 'present' | 'show'; readonly to: string }
  | { readonly kind: 'run'; readonly to: string; readonly command: string }

const CHANNEL_NAME = 'clusterscope.speaker'

export interface SpeakerViewChannel {
  send: (message: SpeakerViewMessage) => void
  close: () => void
}

export function openSpeakerViewChannel(onMessage: (message: SpeakerViewMessage) => void): SpeakerViewChannel {
  const channel = new BroadcastChannel(CHANNEL_NAME)
  channel.onmessage = ({ data }: MessageEvent<SpeakerViewMessage>) => onMessage(data)
  return { send: (message) => channel.postMessage(message), close: () => channel.close() }
}
