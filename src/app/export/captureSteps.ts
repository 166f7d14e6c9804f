import { sentenceToText } from '../../engine/record/stepNote.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { notationOf } from '../../narration/notationOf.ts'
import { narrationBeforeFirstStep, narrationForFrame } from '../../scene/caption.ts'
import { getVisibleRun } from '../../store/activeLayer.ts'
import { currentKeyStepHeadline, currentStoryHeadline, keyStepsOfRun } from '../../store/player/keySteps.ts'
import { closeOpenedStep } from '../../store/player/openedStep.ts'
import { usePlayer } from '../../store/player/player.ts'
import { currentViewHeadline } from '../../store/player/viewHeadline.ts'
import { testCausesOfMainRun } from '../../store/session/analyzeMainRun.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { mainView } from '../../store/view.ts'
import { whenPainted } from '../shell/dom.ts'
import { captureShownScreen, withLightThemeAndPresenterMode } from './captureScreen.ts'
import type { ExportedScreen } from './exportedScreen.ts'
import type { ProgressReporter } from './progressReporter.ts'
import { captureRunFigureImage, rasterizeForSlide, readSvgPixels } from './stageImage.ts'
import { useImageCaptureStatus } from './useImageCaptureStatus.ts'

export const MAX_EXPORT_FRAMES = 100

/** Shows each step on the page and yields the run at that step, then returns to the original step. */
async function* visitSteps(
  { scenario }: LoadedRun,
  steps: readonly number[],
  progress: ProgressReporter,
): AsyncGenerator<LoadedRun> {
  const { seek } = usePlayer.getState()
  closeOpenedStep()
  const cursor = getRunOfMainSession()?.cursor ?? 0
  await testCausesOfMainRun()
  useImageCaptureStatus.setState({ isCapturing: true })
  try {
    for (const [i, step] of steps.entries()) {
      seek(step)
      await whenPainted()
      const opened = getRunOfMainSession()
      if (opened?.scenario !== scenario) throw new Error('another scenario was opened during the export.')
      yield getVisibleRun() ?? opened
      await progress.report((i + 1) / steps.length)
    }
  } finally {
    if (getRunOfMainSession()?.scenario === scenario) seek(cursor)
    useImageCaptureStatus.setState({ isCapturing: false })
  }
}

/**
 * Captures the key steps of a run in presenter mode and the light theme. If the run has no key steps, captures its
 * milestones.
 */
export async function captureKeyStepsForExport(
  opened: LoadedRun,
  progress: ProgressReporter,
): Promise<readonly ExportedScreen[]> {
  closeOpenedStep()
  const shown = getVisibleRun() ?? opened
  const keySteps = keyStepsOfRun(shown)
  const { milestones } = shown.recording
  const steps = keySteps.length > 0 ? keySteps.map(({ step }) => step) : [0, ...milestones.map(({ step }) => step)]
  const { title } = opened.scenario
  // Switch to Key steps mode, because a key step's display options (`show` and `in_flight`) apply only in that mode.
  const { steppingMode, setSteppingMode } = usePlayer.getState()
  if (keySteps.length > 0) setSteppingMode('keySteps')
  return withLightThemeAndPresenterMode(async () => {
    const screens: ExportedScreen[] = []
    for await (const now of visitSteps(opened, distinctItems(steps).slice(0, MAX_EXPORT_FRAMES), progress)) {
      const claim = currentKeyStepHeadline(now) ?? currentStoryHeadline(now)
      // The question and notes were written for the key step's headline. If the headline is not true in this run, leave
      // them out and export the step's normal narration.
      const definition = claim && keySteps.find(({ step }) => step === now.cursor)?.definition
      const shownScreen = await captureShownScreen(title)
      const { picture, altText } = shownScreen
      const headline = sentenceToText(
        notationOf(now.protocol, now.scenario).writeSentence(
          currentViewHeadline(now, mainView.getState()) ??
            claim ??
            narrationForFrame(now.frame, now.protocol, narrationBeforeFirstStep(now.scenario)),
        ),
      )
      screens.push({
        topic: title,
        headline,
        highlights: headline === shownScreen.headline ? shownScreen.highlights : undefined,
        question: definition?.question,
        notes: definition?.notes,
        picture: await rasterizeForSlide(picture),
        altText,
      })
    }
    return screens
  }).finally(() => setSteppingMode(steppingMode))
}

/**
 * Returns the steps for an animation: `from`, then each step up to `to` that playback would show. Returns at most
 * `MAX_EXPORT_FRAMES` steps.
 */
export function selectAnimationSteps({ recording }: LoadedRun, from: number, to: number): readonly number[] {
  const steps = [from]
  for (let last = from; steps.length < MAX_EXPORT_FRAMES;) {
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
  for await (const { scenario } of visitSteps(opened, steps, progress)) {
    const picture = await captureRunFigureImage(scenario.title)
    yield await readSvgPixels(picture, Math.min(1, MAX_FRAME_WIDTH_px / picture.width))
  }
}
