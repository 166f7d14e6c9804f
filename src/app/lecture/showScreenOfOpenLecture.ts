import type { LectureScreen, LectureStop } from '../../engine/lecture/lecture.ts'
import { findOwnProblem } from '../../engine/lecture/lectureKeyStep.ts'
import type { OwnProblem } from '../../engine/lecture/ownProblem.ts'
import type { ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { findById } from '../../engine/text/collections.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { findLabById } from '../../labs/registry.ts'
import { setVisibleStackLayer } from '../../store/activeLayer.ts'
import { isAppCopyIframe, isLectureExportIframe, isLecturePreviewIframe } from '../../store/embedded.ts'
import { loadBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice, useNotices } from '../../store/notices.ts'
import { keyStepsOfRun } from '../../store/player/keySteps.ts'
import { runsSameScenarioAsLectureStop } from '../../store/player/lectureKeySteps.ts'
import { jumpToStep, stopPlayback, switchSteppingMode } from '../../store/player/player.ts'
import { whenRunMeetsCondition } from '../../store/player/steppingMode.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { mainSession } from '../../store/session/session.ts'
import { isRunPageOpen, showPageInMainView } from '../../store/view.ts'
import { findItemOfScreen } from '../assignments/student/currentItem.ts'
import { formatOwnProblemSegment } from '../practice/practiceRoute.ts'
import { showConversionNotices } from '../routing/conversionNotices.ts'
import { addHistoryEntry, navigateWithoutHistoryEntry } from '../routing/links.ts'
import { openScenario } from '../routing/openScenario.ts'
import { loadLabViews, loadLabWithContents } from '../shell/labLoaders.ts'
import { findKeyStepOfScreen } from './lectureScreens.ts'
import { findLectureStopOfScreen, USER_LECTURE_ID, useLecture } from './lectureStore.ts'
import { prepareScenarioOfLectureStop } from './loadScenarioOfLectureStop.ts'
import { formatScreenPath } from './routing/screenPaths.ts'
import { findShareableLectureId } from './routing/shareableLectureId.ts'
import { findUnseenQuestionScreen } from './study/protectAnswers.ts'

/** Returns the number of the step that a key step shows, or undefined if that step is not recorded. */
export function findStepOfKeyStep(run: LoadedRun, keyStep: ScenarioKeyStep | undefined): number | undefined {
  return keyStepsOfRun(run).find(({ definition }) => definition === keyStep)?.step
}

let latestRequestId = 0

/**
 * Shows a screen of the open lecture without animation. A later call supersedes this one. Resolves to an error message
 * if the screen cannot be shown. The lecture can then still go on to the next screen. A student gets a question that
 * they have never seen in place of its answer.
 */
export async function showScreenOfOpenLecture(requested: LectureScreen): Promise<string | undefined> {
  const { id, lecture, isStudying } = useLecture.getState()
  if (lecture === undefined) return undefined
  const screen = findUnseenQuestionScreen(requested) ?? requested
  const requestId = ++latestRequestId
  const stop = findLectureStopOfScreen(lecture, screen)
  const keyStep = findKeyStepOfScreen(lecture, screen)
  let problem: string | undefined
  // The Back button must be able to return to a run that the lecturer has changed.
  if (!isStudying && isRunPageOpen() && mainSession.getState().undoHistory.position > 0) addHistoryEntry()
  stopPlayback()
  useNotices.getState().clearStepNotices()
  useLecture.setState({ screen, isActive: true, isLoading: true })
  switchSteppingMode('keySteps')
  await navigateWithoutHistoryEntry(async (isCurrent) => {
    const showWithoutFigure = (shown: LectureScreen) => {
      // The QR code shows this path to the class. The URL of a draft works only in this tab, so the draft needs its link.
      const linkedId = id === USER_LECTURE_ID && !isAppCopyIframe ? findShareableLectureId(lecture) : undefined
      const path = formatScreenPath({ id: linkedId ?? id, lecture, isStudying }, shown)
      showPageInMainView({ kind: 'section', path, lecture, screen: shown })
    }
    const show = (): Promise<void> | undefined => {
      switch (stop?.kind) {
        case undefined:
        case 'text':
        case 'pdf':
          showWithoutFigure(screen)
          return undefined
        case 'practice':
          return showProblem(
            stop.practice,
            findOwnProblem(keyStep),
            findItemOfScreen(lecture, screen)?.seed.toString() ?? keyStep?.at,
            isCurrent,
          )
        case 'run':
          return showRun(stop, keyStep, isCurrent)
        case 'page':
          return showLabPage(stop.page, keyStep?.at ?? '', isCurrent)
      }
    }
    try {
      await show()
    } catch (error) {
      problem = thrownErrorMessage(error)
      if (!isCurrent()) return
      showWithoutFigure({ section: screen.section })
      showErrorNotice(`Could not show “${stop?.title}”`, [problem], NOTICE_UNTIL_PAGE_CHANGES)
    }
  })
  if (requestId === latestRequestId) useLecture.setState({ isLoading: false })
  return problem
}

function findLab(id: string | undefined) {
  const lab = findLabById(id)
  if (lab === undefined) throw new Error(`There is no lab named “${id}”.`)
  return lab
}

async function showLabPage(path: string, rest: string, isCurrent: () => boolean): Promise<void> {
  const [lab = '', id = ''] = path.split('/')
  const { pages } = await loadLabWithContents(findLab(lab))
  // Load the page first, so that the audience does not see an empty screen.
  await findById(pages, id)?.load?.()
  if (isCurrent()) showPageInMainView({ kind: 'lab', lab, id, rest })
}

/** Without a seed, the student continues their last problem of this type, or gets a new one. */
async function showProblem(
  type: string,
  own: OwnProblem | undefined,
  seed: string | undefined,
  isCurrent: () => boolean,
): Promise<void> {
  const { findSeedToContinue } = await import('../practice/practiceStore.ts')
  const problem = own ? formatOwnProblemSegment(own) : seed || findSeedToContinue(type)
  if (isCurrent()) showPageInMainView({ kind: 'practice', rest: `/${type}/${problem}` })
}

async function showRun(stop: LectureStop, keyStep: ScenarioKeyStep | undefined, isCurrent: () => boolean) {
  const { opened, switchTo } = mainSession.getState()
  // Self-study mode recognizes a stop's own scenario by its title, so the same run with another title is opened again.
  const hasSameTitle = typeof stop.scenario !== 'object' || stop.scenario.title === opened?.scenario.title
  if (opened !== undefined && hasSameTitle && runsSameScenarioAsLectureStop(opened, stop)) {
    switchTo(0)
    setVisibleStackLayer(undefined)
    showPageInMainView(undefined)
  } else await openRunOfStop(stop, isCurrent)
  await whenRunMeetsCondition(
    (run) => !isCurrent() || (run.branch === 0 && (!run.isRecording || findStepOfKeyStep(run, keyStep) !== undefined)),
    // If the run never reaches the key step, show its end.
    (run) => isCurrent() && jumpToStep(findStepOfKeyStep(run, keyStep) ?? run.length),
  )
}

async function openRunOfStop({ scenario }: LectureStop, isCurrent: () => boolean): Promise<void> {
  const { scenario: loaded, ...changes } = await prepareScenarioOfLectureStop(scenario ?? '', {
    isPreview: isLecturePreviewIframe && !isLectureExportIframe,
  })
  const lab = findLab(loaded.lab)
  await Promise.all([
    loadLabWithContents(lab),
    loadLabViews(lab),
    loaded.basedOn && loadBuiltInScenario(loaded.basedOn),
  ])
  if (!isCurrent()) return
  const source = { builtIn: typeof scenario === 'string' ? scenario : undefined }
  await openScenario(loaded, source, undefined, undefined, { throwsErrors: true })
  if (isCurrent()) showConversionNotices(changes)
}
