import { sentenceToText } from '../../engine/kernel/role.ts'
import { captionBeforeFirstStep, captionForFrame } from '../../scene/caption.ts'
import { getVisibleRun } from '../../store/activeLayer.ts'
import { currentKeyStepHeadline, keyStepsOfRun } from '../../store/player/keySteps.ts'
import { usePlayer } from '../../store/player/player.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'
import { useView } from '../../store/view.ts'
import type { ExportedKeyStep } from './keyStepPage.ts'
import type { ProgressReporter } from './progressReporter.ts'
import { captureStageImage, encodePng, rasterizeSvg, type SvgImage } from './stageImage.ts'
import { useImageCaptureStatus } from './useImageCaptureStatus.ts'

export const MAX_EXPORT_FRAMES = 100

/** Shows each step on the page and yields an image of it, then returns to the original step. */
async function* captureSteps(
  { scenario, cursor }: LoadedRun,
  steps: readonly number[],
  withNarration: boolean,
  progress: ProgressReporter,
): AsyncGenerator<{ readonly opened: LoadedRun; readonly picture: SvgImage }> {
  const { seek } = usePlayer.getState()
  useImageCaptureStatus.setState({ isCapturing: true })
  try {
    for (const [i, step] of steps.entries()) {
      seek(step)
      await waitForPaint()
      const { opened } = useSession.getState()
      if (opened?.scenario !== scenario) throw new Error('another scenario was opened during the export.')
      yield { opened: getVisibleRun() ?? opened, picture: await captureStageImage(scenario.title, withNarration) }
      await progress.report((i + 1) / steps.length)
    }
  } finally {
    if (useSession.getState().opened?.scenario === scenario) seek(cursor)
    useImageCaptureStatus.setState({ isCapturing: false })
  }
}

/** Resolves after the next paint. A background tab is never painted, so a timeout is the fallback. */
export const waitForPaint = () =>
  new Promise<void>((resolve) => {
    requestAnimationFrame(() => requestAnimationFrame(() => resolve()))
    setTimeout(resolve, 300)
  })

/**
 * Captures the key steps of a run in presenter mode and the light theme. If the run has no key steps, captures its
 * milestones.
 */
export async function captureKeyStepsForExport(
  opened: LoadedRun,
  progress: ProgressReporter,
): Promise<readonly ExportedKeyStep[]> {
  const shown = getVisibleRun() ?? opened
  const keySteps = keyStepsOfRun(shown)
  const { milestones } = shown.recording
  const steps = keySteps.length > 0 ? keySteps.map(({ step }) => step) : [0, ...milestones.map(({ step }) => step)]
  const root = document.documentElement
  const { theme } = root.dataset
  const { presenting, present } = useView.getState()
  const pages: ExportedKeyStep[] = []
  root.dataset.theme = 'light'
  present(true)
  try {
    const distinct = [...new Set(steps)].slice(0, MAX_EXPORT_FRAMES)
    for await (const { opened: now, picture } of captureSteps(opened, distinct, false, progress)) {
      const claim = currentKeyStepHeadline(now)
      // The question and notes were written for the key step's headline. If the headline is not true in this run, leave
      // them out and export the step's normal narration.
      const beat = claim && keySteps.find(({ step }) => step === now.cursor)?.beat
      const { width, height } = picture
      pages.push({
        claim: sentenceToText(claim ?? captionForFrame(now.frame, now.protocol, captionBeforeFirstStep(now.scenario))),
        question: beat?.question,
        notes: beat?.notes,
        picture: { png: await encodePng(picture), width, height },
      })
    }
  } finally {
    present(presenting)
    root.dataset.theme = theme
  }
  return pages
}

/**
 * Returns the steps for an animation: `from`, then each step up to `to` that playback would show. Returns at most
 * `MAX_EXPORT_FRAMES` steps.
 */
export function selectAnimationSteps({ recording }: LoadedRun, from: number, to: number): readonly number[] {
  const steps = [from]
  for (let last = from; steps.length < MAX_EXPORT_FRAMES; ) {
    const next = recording.stopAfter(last)
    if (next <= last || next > to) break
    steps.push(next)
    last = next
  }
  return steps
}

const MAX_FRAME_WIDTH_px = 960

/** Yields the pixel data of one animation frame per step. */
export async function* captureAnimationFrames(
  opened: LoadedRun,
  steps: readonly number[],
  progress: ProgressReporter,
): AsyncGenerator<ImageData> {
  for await (const { picture } of captureSteps(opened, steps, true, progress)) {
    const canvas = await rasterizeSvg(picture, Math.min(1, MAX_FRAME_WIDTH_px / picture.width))
    const context = canvas.getContext('2d')
    if (context !== null) yield context.getImageData(0, 0, canvas.width, canvas.height)
  }
}
