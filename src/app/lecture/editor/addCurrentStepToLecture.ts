import { type LectureStop, serializeLecture } from '../../../engine/lecture/lecture.ts'
import { LECTURE_LIMITS } from '../../../engine/lecture/lectureSchema.ts'
import { formatErrorLines } from '../../../engine/scenario/createExpectedGotError.ts'
import { toScenarioDocument } from '../../../engine/scenario/scenario.ts'
import { isEmptyRecord } from '../../../engine/text/collections.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { parseLogicalTimeSettings } from '../../../features/logical-time/settings.ts'
import { LABS } from '../../../labs/registry.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../../../page-models/resultCalculators.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice, showInfoNotice } from '../../../store/notices.ts'
import { currentKeyStepHeadline, keyStepsOfRun } from '../../../store/player/keySteps.ts'
import { isSteppingByKeySteps, stopPlayback } from '../../../store/player/player.ts'
import { builtInScenarioNameOf, scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { getRunOfMainSession } from '../../../store/session/session.ts'
import { LOGICAL_TIME_DIAGRAM_CLOSED, mainView } from '../../../store/view.ts'
import { TABLE_VIEW_TOGGLE } from '../../../ui/stage/ViewMenu.tsx'
import { navigateToPath } from '../../routing/openPath.ts'
import { loadLabsWithContents } from '../../shell/labLoaders.ts'
import { parseLectureFileText } from '../loadLecture.ts'
import { analyzeKeyStepOfLabPage, listFigureTogglesForScenario } from './analyzeLectureStop.ts'
import { useIsChoosingLectureStep } from './choosingStep.ts'
import { formatTitleOrUntitled } from './draftList.ts'
import { editDraft, useLectureEditor } from './editorStore.ts'
import { addStepToDraft } from './model/addStop.ts'
import { narrationToHeadline } from './model/headlineMarkup.ts'
import { createDraftLectureStop, EMPTY_LECTURE } from './model/lectureDraft.ts'
import { createKeyStepOfRun } from './model/runKeyStep.ts'
import { ensureOpenDraft } from './openDraft.ts'

/** Adds the step or page on screen to the open draft. */
export async function addCurrentStepToLecture(): Promise<void> {
  try {
    const { page } = mainView.getState()
    const captured = await (page?.kind === 'lab' ? capturePage(page.lab, page.id, page.rest) : captureRun())
    const stop = createDraftLectureStop(await validateStop(captured))
    await ensureOpenDraft()
    const { selected } = useLectureEditor.getState()
    const options = { select: stop.beats[0]?.id, announcement: 'Added the key step.' }
    if (!editDraft((draft) => addStepToDraft(draft, stop, selected), options)) return
  } catch (error) {
    showErrorNotice('Could not add this step', [thrownErrorMessage(error)], NOTICE_UNTIL_PAGE_CHANGES)
    return
  }
  const openEditor = () => navigateToPath('/editor')
  if (useIsChoosingLectureStep.getState()) return openEditor()
  const title = formatTitleOrUntitled(useLectureEditor.getState().draft ?? EMPTY_LECTURE)
  const action = { label: 'Open the editor', run: openEditor }
  showInfoNotice(`Added this step to “${title}”`, [], { ...NOTICE_UNTIL_PAGE_CHANGES, action })
}

/** Checks a stop by writing it to a lecture file and reading that file again. Throws if the file would be invalid. */
async function validateStop(stop: LectureStop): Promise<LectureStop> {
  const read = await parseLectureFileText(
    serializeLecture({ ...EMPTY_LECTURE, sections: [{ title: '', stops: [stop] }] }),
  )
  if (!read.ok) throw new Error(formatErrorLines(read.errors).join(' '))
  return read.lecture.sections[0]?.stops[0] as LectureStop
}

async function captureRun(): Promise<LectureStop> {
  stopPlayback()
  const opened = getRunOfMainSession()
  if (opened === undefined) throw new Error('Open a run first.')
  const { source, branch, cursor } = opened
  const scenario = scenarioOfCurrentBranch(opened)
  const builtIn = branch === 0 ? source.builtIn : undefined
  const showsHeadline = isSteppingByKeySteps() && currentKeyStepHeadline(opened) !== undefined
  const written = showsHeadline ? keyStepsOfRun(opened).find(({ step }) => step === cursor)?.definition : undefined
  const keyStep = written ?? createKeyStepOfRun({ ...opened, scenario }, cursor)
  if (keyStep === undefined) throw new Error('A lecture cannot refer to this step. Choose the previous or next step.')
  // Keep the user's View options, so that the lecture shows the same picture.
  const { toggles, logicalTime } = mainView.getState()
  const switched = [...(await listFigureTogglesForScenario(scenario)), TABLE_VIEW_TOGGLE]
    .filter(({ name, on }) => (toggles[name] ?? on) !== on)
    .map(({ name, on }) => [name, !on])
  const show = { ...Object.fromEntries(switched), ...keyStep.show }
  const hasOwnDiagram = logicalTime !== undefined && logicalTime !== LOGICAL_TIME_DIAGRAM_CLOSED
  const shownKeyStep = hasOwnDiagram ? { ...keyStep, logical_time: parseLogicalTimeSettings(logicalTime) } : keyStep
  const basedOn = builtInScenarioNameOf(opened)
  // If the user has changed the run, add "(edited)" to the title, because the title describes the original run.
  const suffix = builtIn === undefined && (branch !== 0 || basedOn !== undefined) ? ' (edited)' : ''
  return {
    title: scenario.title.slice(0, LECTURE_LIMITS.title - suffix.length) + suffix,
    // Leave out the scenario's key steps, because the stop has its own.
    scenario: builtIn ?? toScenarioDocument({ ...scenario, basedOn, beats: undefined }),
    beats: [isEmptyRecord(show) ? shownKeyStep : { ...shownKeyStep, show }],
  }
}

async function capturePage(labId: string, pageId: string, urlState: string): Promise<LectureStop> {
  const page = `${labId}/${pageId}`
  if (!Object.hasOwn(PAGE_RESULTS_CALCULATOR_LOADERS, page)) {
    throw new Error('A lecture cannot show this page. In the editor, “Add” lists the pages that a lecture can show.')
  }
  const narration = document.querySelector('main [data-testid="narration"] + p')?.textContent
  const [lab] = await loadLabsWithContents(LABS.filter(({ id }) => id === labId))
  const title = lab?.pages.find(({ id }) => id === pageId)?.title ?? pageId
  const { proposedChecks } = await analyzeKeyStepOfLabPage(page, urlState)
  const claim = narrationToHeadline([narration || title])
  return { title, page, beats: [{ at: urlState, claim, check: proposedChecks }] }
}
