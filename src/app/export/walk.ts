import { sentenceToText } from '../../engine/kernel/role.ts'
import { frameCaption, openingCaption } from '../../scene/caption.ts'
import { currentKeyStepClaim, keyStepsOfRun } from '../../store/beats.ts'
import { getVisibleRun } from '../../store/inside.ts'
import type { OpenRun } from '../../store/opened.ts'
import { usePlayer } from '../../store/player.ts'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import type { BeatPage } from './beatPage.ts'
import { type Picture, paint, pictureOfStage, pngOf } from './picture.ts'
import { useWalk } from './useWalk.ts'
import type { Work } from './work.ts'

export const MOST_FRAMES = 100

/** Shows each step on the page and yields an image of it, then returns to the original step. */
async function* picturesAt(
  { scenario, cursor }: OpenRun,
  steps: readonly number[],
  withSentence: boolean,
  work: Work,
): AsyncGenerator<{ readonly opened: OpenRun; readonly picture: Picture }> {
  const { seek } = usePlayer.getState()
  useWalk.setState({ isCapturing: true })
  try {
    for (const [i, step] of steps.entries()) {
      seek(step)
      await isPainted()
      const { opened } = useSession.getState()
      if (opened?.scenario !== scenario) throw new Error('another scenario was opened during the export.')
      yield { opened: getVisibleRun() ?? opened, picture: await pictureOfStage(scenario.title, withSentence) }
      await work.report((i + 1) / steps.length)
    }
  } finally {
    if (useSession.getState().opened?.scenario === scenario) seek(cursor)
    useWalk.setState({ isCapturing: false })
  }
}

/** Resolves after the next paint. A background tab is never painted, so a timeout is the fallback. */
export const isPainted = () =>
  new Promise<void>((go) => {
    requestAnimationFrame(() => requestAnimationFrame(() => go()))
    setTimeout(go, 300)
  })

/**
 * Captures the key steps of a run in presenter mode and the light theme. If the run has no key steps, captures its
 * milestones.
 */
export async function beatPages(opened: OpenRun, work: Work): Promise<readonly BeatPage[]> {
  const shown = getVisibleRun() ?? opened
  const beats = keyStepsOfRun(shown)
  const { milestones } = shown.recording
  const steps = beats.length > 0 ? beats.map(({ step }) => step) : [0, ...milestones.map(({ step }) => step)]
  const root = document.documentElement
  const { theme } = root.dataset
  const { presenting, present } = useView.getState()
  const pages: BeatPage[] = []
  root.dataset.theme = 'light'
  present(true)
  try {
    const distinct = [...new Set(steps)].slice(0, MOST_FRAMES)
    for await (const { opened: now, picture } of picturesAt(opened, distinct, false, work)) {
      const claim = currentKeyStepClaim(now)
      // The question and notes belong to the headline. If the headline does not hold, export only the event's
      // narration.
      const beat = claim && beats.find(({ step }) => step === now.cursor)?.beat
      const { width, height } = picture
      pages.push({
        claim: sentenceToText(claim ?? frameCaption(now.frame, now.protocol, openingCaption(now.scenario))),
        question: beat?.question,
        notes: beat?.notes,
        picture: { png: await pngOf(picture), width, height },
      })
    }
  } finally {
    present(presenting)
    root.dataset.theme = theme
  }
  return pages
}

/** Returns the steps between `from` and `to` that playback stops at, up to `MAX_EXPORT_FRAMES`. */
export function stretchOf({ recording }: OpenRun, from: number, to: number): readonly number[] {
  const steps = [from]
  for (let last = from; steps.length < MOST_FRAMES; ) {
    const next = recording.stopAfter(last)
    if (next <= last || next > to) break
    steps.push(next)
    last = next
  }
  return steps
}

const WIDEST = 960

/** Yields the pixel data of one animation frame per step. */
export async function* framesAt(opened: OpenRun, steps: readonly number[], work: Work): AsyncGenerator<ImageData> {
  for await (const { picture } of picturesAt(opened, steps, true, work)) {
    const canvas = await paint(picture, Math.min(1, WIDEST / picture.width))
    const context = canvas.getContext('2d')
    if (context !== null) yield context.getImageData(0, 0, canvas.width, canvas.height)
  }
}
