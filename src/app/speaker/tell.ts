import { currentKeyStepClaim, keyStepsOfRun } from '../../store/beats.ts'
import { getVisibleRun } from '../../store/inside.ts'
import { adjacentLectureStop, adjacentPageKeyStep, currentPageKeySteps, useLecture } from '../../store/lecture.ts'
import { formatLink } from '../../store/link.ts'
import type { OpenRun } from '../../store/opened.ts'
import { usePlayer } from '../../store/player.ts'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import { useDialogs } from '../dialogs.ts'
import { useWalk } from '../export/useWalk.ts'
import { keyCommands } from '../keyCommands.ts'
import { currentLink, linkTo } from '../useLink.ts'
import { type Look, openChannel } from './channel.ts'
import { NAME } from './open.ts'
import type { Shown } from './shown.ts'

/**
 * Sends this window's state to the speaker view once that view requests it, and runs the commands that it forwards.
 * Returns a cleanup function.
 */
export function tellSpeaker(): () => void {
  let isFollowed = false
  const tell = () => {
    if (isFollowed && !useWalk.getState().isCapturing)
      channel.send({ kind: 'shown', from: NAME, shown: shownNow(), look: lookNow() })
  }
  const channel = openChannel((message) => {
    if (!('to' in message)) return
    if (message.kind === 'who' && message.to === '') return channel.send({ kind: 'here', from: NAME })
    if (message.to !== NAME) return
    if (message.kind === 'run') return run(message.command)
    isFollowed = true
    if (message.kind === 'present' && useView.getState().page === undefined) useView.getState().present(true)
    tell()
  })
  const leave = () => channel.send({ kind: 'left', from: NAME })
  const arrive = () => channel.send({ kind: 'here', from: NAME })
  window.addEventListener('pagehide', leave)
  window.addEventListener('pageshow', arrive)
  arrive()
  const stops = [useSession, usePlayer, useView, useLecture, useDialogs, useWalk].map((store) => store.subscribe(tell))
  return () => {
    for (const stop of stops) stop()
    window.removeEventListener('pagehide', leave)
    window.removeEventListener('pageshow', arrive)
    channel.close()
  }
}

function run(id: string): void {
  // Ignore commands during an export, or a step would be missing from the captured images.
  if (useWalk.getState().isCapturing) return
  const { open, close } = useDialogs.getState()
  close()
  // A second press closes the QR code.
  if (id === open) return
  const command = keyCommands.find((one) => one.id === id)
  // Only this window knows whether B answers a question or switches the mode.
  const alike = keyCommands.filter(({ group, keys }) => group === 'steps' && keys[0] === command?.keys[0])
  const meant = [command, ...alike].find((one) => one?.enabled())
  meant?.run()
}

function shownNow(): Shown {
  const { page } = useView.getState()
  const opened = page === undefined ? getVisibleRun() : undefined
  const ofPage = page && currentPageKeySteps()
  const ahead = pathAhead(opened)
  return {
    title: opened?.scenario.title,
    link: currentLink(),
    ahead: ahead && linkTo(ahead),
    isQrFullScreen: useDialogs.getState().open === 'qr',
    pace: usePlayer.getState().steppingMode,
    cursor: opened?.cursor ?? ofPage?.now ?? 0,
    beats: opened ? keyStepsOfRun(opened) : (ofPage?.beats.map((beat, step) => ({ step, beat })) ?? []),
    claim: opened && currentKeyStepClaim(opened),
    lecture: adjacentLectureStop(-1) || adjacentLectureStop(1) ? useLecture.getState() : undefined,
  }
}

/** Returns the path of the next key step of the run or page, or else of the next lecture stop. */
function pathAhead(run: OpenRun | undefined): string | undefined {
  const beat = run && keyStepsOfRun(run).find(({ step }) => step > run.cursor)
  if (beat) return formatLink({ ...run, cursor: beat.step }, undefined, usePlayer.getState().steppingMode)
  const stop = adjacentLectureStop(1)
  return adjacentPageKeyStep(1)?.path ?? stop?.beats?.[0]?.path ?? stop?.path
}

function lookNow(): Look {
  const { selected, presenting, predicting, posedQuestion, pane, narrationOverride, followedWord, layers } =
    useView.getState()
  return { selected, presenting, predicting, posedQuestion, pane, narrationOverride, followedWord, layers }
}
