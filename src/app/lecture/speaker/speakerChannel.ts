import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import type { ViewState } from '../../../store/view.ts'
import type { VoteCountEntry } from '../activity/questionState.ts'
import type { PresentationState } from './presentationState.ts'
import { openWindowMessageChannel } from './windowMessageChannel.ts'

/** The fields of the view state that the speaker view's previews copy from the presentation window. */
export const FIELDS_SYNCED_TO_SPEAKER_VIEW = [
  'selected',
  'presenting',
  'isChangingSettings',
  'revealsFuture',
  'posedQuestion',
  'pane',
  'narrationOverride',
  'followedWord',
  'toggles',
  'logicalTime',
  'switchesChangedAtStep',
] as const satisfies (keyof ViewState)[]

/**
 * A message between the speaker view and a presentation window. Several presentation windows may be open, so `from` and
 * `to` contain a window ID.
 */
export type SpeakerViewMessage =
  /**
   * A presentation window sends "here" when it opens, and as a reply to a "who" message. It sends "left" when it
   * closes.
   */
  | { readonly kind: 'here' | 'left'; readonly from: string }
  | {
      readonly kind: 'shown'
      readonly from: string
      readonly shown: PresentationState
      readonly look: Partial<ViewState>
    }
  | { readonly kind: 'lecture'; readonly from: string; readonly lecture: LectureDocument }
  /** An empty `to` addresses all windows. */
  | { readonly kind: 'who' | 'present' | 'show'; readonly to: string }
  | { readonly kind: 'screen'; readonly to: string; readonly number: number }
  | { readonly kind: 'run'; readonly to: string; readonly command: string }
  | { readonly kind: 'votes'; readonly to: string; readonly entry: VoteCountEntry }
  | { readonly kind: 'phase'; readonly to: string; readonly phase: number }

/** A message from the speaker view to a presentation window. */
export type SpeakerViewRequest = Extract<SpeakerViewMessage, { readonly to: string }>

const CHANNEL_NAME = 'clusterscope.speaker'

export interface SpeakerViewChannel {
  send: (message: SpeakerViewMessage) => void
  close: () => void
}

export function openSpeakerViewChannel(onMessage: (message: SpeakerViewMessage) => void): SpeakerViewChannel {
  if (import.meta.env.IS_SINGLE_FILE && location.protocol === 'file:')
    return openWindowMessageChannel<SpeakerViewMessage>(CHANNEL_NAME, onMessage, { kind: 'who', to: '' })
  const channel = new BroadcastChannel(CHANNEL_NAME)
  channel.onmessage = ({ data }: MessageEvent<SpeakerViewMessage>) => onMessage(data)
  return { send: (message) => channel.postMessage(message), close: () => channel.close() }
}
