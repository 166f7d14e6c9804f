import { useCallback, useEffect, useRef, useState } from 'react'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { haveSameJsonText } from '../../../engine/text/canonical.ts'
import { speakerViewWindowId } from '../../../store/embedded.ts'
import { formatAppUrl } from '../../routing/appCopy.ts'
import type { VoteCountEntry } from '../activity/questionState.ts'
import type { PresentationState } from './presentationState.ts'
import { openSpeakerViewChannel, type SpeakerViewChannel } from './speakerChannel.ts'

/** The speaker view's connection to the presentation window. */
export interface PresentationConnection {
  /** The window's ID, or undefined if no presentation window is open. */
  readonly name: string | undefined
  /** The last state that the window sent. */
  readonly shown: PresentationState | undefined
  /** The lecture that is open in the window. */
  readonly lecture: LectureDocument | undefined
  /** Opens the lecture's screen with this running number. */
  readonly openScreen: (number: number) => void
  /** Runs the command with this ID in the presentation window. */
  readonly run: (command: string) => void
  readonly sendVotes: (entry: VoteCountEntry) => void
  readonly startPollPhase: (phase: number) => void
}

/** Connects to the window that opened the speaker view. If that window closes, connects to the next one that opens. */
export function usePresentationConnection(): PresentationConnection {
  const [name, setName] = useState<string>()
  const [shown, setShown] = useState<PresentationState>()
  const [lecture, setLecture] = useState<LectureDocument>()
  const channel = useRef<SpeakerViewChannel>(undefined)
  useEffect(() => {
    let followed: string | undefined
    // A window can still finish an animation while it closes, and it then sends its state after it has left.
    const closedWindows = new Set<string>()
    const follow = (next: string | undefined) => {
      followed = next
      // Store the ID in the URL, so that the connection survives a reload.
      if (next !== undefined) history.replaceState(null, '', formatAppUrl(`speaker=${next}`))
      setName(next)
    }
    const newChannel = openSpeakerViewChannel((message) => {
      if (!('from' in message)) return
      if (message.kind === 'here') closedWindows.delete(message.from)
      if (closedWindows.has(message.from)) return
      if (message.kind === 'left') closedWindows.add(message.from)
      if (message.kind === 'here' && followed === undefined) {
        follow(message.from)
        newChannel.send({ kind: 'present', to: message.from })
      } else if (message.kind === 'shown' && (followed ?? message.from) === message.from) {
        follow(message.from)
        setShown(message.shown)
      } else if (message.kind === 'lecture' && (followed ?? message.from) === message.from) {
        // Keep the known object if nothing has changed, so that the preview is not drawn again.
        setLecture((known) => (haveSameJsonText(known, message.lecture) ? known : message.lecture))
      } else if (message.kind === 'left' && followed === message.from) {
        follow(undefined)
      }
    })
    channel.current = newChannel
    const opener = speakerViewWindowId ?? ''
    newChannel.send({ kind: opener === '' ? 'who' : 'present', to: opener })
    return newChannel.close
  }, [])
  const openScreen = (number: number) => name && channel.current?.send({ kind: 'screen', to: name, number })
  const run = useCallback(
    (command: string) => {
      if (name !== undefined) channel.current?.send({ kind: 'run', to: name, command })
    },
    [name],
  )
  const sendVotes = (entry: VoteCountEntry) => name && channel.current?.send({ kind: 'votes', to: name, entry })
  const startPollPhase = (phase: number) => name && channel.current?.send({ kind: 'phase', to: name, phase })
  return { name, shown, lecture, openScreen, run, sendVotes, startPollPhase }
}
