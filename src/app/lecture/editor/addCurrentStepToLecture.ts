import { serializeLecture } from '../../../engine/lecture/lecture.ts'
import type { LectureStopWithOptionalId } from '../../../engine/lecture/lectureIds.ts'
import { toLectureKeyStep } from '../../../engine/lecture/lectureKeyStep.ts'
import type { Sentence, SentenceSegment } from '../../../engine/record/stepNote.ts'
import { formatErrorLines } from '../../../engine/scenario/createExpectedGotError.ts'
import { type ScenarioKeyStep, toScenarioDocument } from '../../../engine/scenario/scenario.ts'
import { findById, isEmptyRecord, isNotUndefined } from '../../../engine/text/collections.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { parseLogicalTimeSettings } from '../../../features/logical-time/settings.ts'
import { LABS } from '../../../labs/registry.ts'
import type { KeyStepWithStepNumber } from '../../../narration/story/keyStepClaims.ts'
import { completeSubjectsForFile } from '../../../narration/story/subjectsOfHeadline.ts'
import { findWrittenHeadline } from '../../../narration/story/tellStory.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../../../page-models/resultCalculators.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice, showInfoNotice } from '../../../store/notices.ts'
import { keyStepsOfRun } from '../../../store/player/keySteps.ts'
import { isSteppingByKeySteps, stopPlayback } from '../../../store/player/player.ts'
import { whenRunMeetsCondition } from '../../../store/player/steppingMode.ts'
import { testCausesOfMainRun } from '../../../store/session/analyzeMainRun.ts'
import { builtInScenarioNameOf, type LoadedRun, scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { getRunOfMainSession } from '../../../store/session/session.ts'
import { LOGICAL_TIME_DIAGRAM_CLOSED, mainView } from '../../../store/view.ts'
import { flushUrlState } from '../../../ui/page/useUrlState.ts'
import { TABLE_VIEW_TOGGLE } from '../../../ui/stage/figureViews.tsx'
import { navigateToPath } from '../../routing/openPath.ts'
import { loadLabsWithContents } from '../../shell/labLoaders.ts'
import { parseLectureFileText } from '../loadLecture.ts'
import { analyzeKeyStepOfLabPage, listFigureTogglesForScenario } from './analyzeLectureStop.ts'
import { formatTitleOfPageStop, LIVE_STOP_HEADLINE } from './builtInStops.ts'
import { useIsChoosingLectureStep } from './choosingStep.ts'
import { formatTitleOrUntitled } from './draftList.ts'
import { editDraft, useLectureEditor } from './editorStore.ts'
import { addStepToDraft } from './model/addStop.ts'
import { narrationToHeadline } from './model/headlineMarkup.ts'
import { createDraftLectureStop, createLectureDraft, draftToLecture, EMPTY_LECTURE } from './model/lectureDraft.ts'
import { createKeyStepOfRun } from './model/runKeyStep.ts'
import { ensureOpenDraft } from './openDraft.ts'
import { describeRunForStop } from './runTitle.ts'

export type StepsToAdd = 'current' | 'keySteps'

/** Adds the step or page on screen, or all key steps of the run on screen, to the open draft. */
export async function addCurrentStepToLecture(steps: StepsToAdd): Promise<void> {
  const noun = steps === 'current' ? 'this step' : 'the key steps'
  try {
    flushUrlState()
    const { page } = mainView.getState()
    const captured = await (page?.kind === 'lab' ? capturePage(page.lab, page.id, page.rest) : captureRun(steps))
    const stop = createDraftLectureStop(await validateStop(captured))
    await ensureOpenDraft()
    const { selected } = useLectureEditor.getState()
    const options = { select: stop.beats[0]?.id, announcement: `Added ${noun}.` }
    if (!editDraft((draft) => addStepToDraft(draft, stop, selected), options)) return
  } catch (error) {
    showErrorNotice(`Could not add ${noun}`, [thrownErrorMessage(error)], NOTICE_UNTIL_PAGE_CHANGES)
    return
  }
  const openEditor = () => navigateToPath('/editor')
  if (useIsChoosingLectureStep.getState()) return openEditor()
  const title = formatTitleOrUntitled(useLectureEditor.getState().draft ?? EMPTY_LECTURE)
  const action = { label: 'Open the editor', run: openEditor }
  showInfoNotice(`Added ${noun} to “${title}”`, [], { ...NOTICE_UNTIL_PAGE_CHANGES, action })
}

/** Checks a stop by writing it to a lecture file and reading that file again. Throws if the file would be invalid. */
async function validateStop(stop: LectureStopWithOptionalId): Promise<LectureStopWithOptionalId> {
  const draft = createLectureDraft({ ...EMPTY_LECTURE, sections: [{ title: '', stops: [stop] }] })
  const read = await parseLectureFileText(serializeLecture(draftToLecture(draft)))
  if (!read.ok) throw new Error(formatErrorLines(read.errors).join(' '))
  return read.lecture.sections[0]?.stops[0] as LectureStopWithOptionalId
}

/** Keeps the headline that the run shows at a key step, whether an author or the lab's story has written it. */
function captureKeyStep(run: LoadedRun, step: number, shown?: KeyStepWithStepNumber): ScenarioKeyStep | undefined {
  if (shown && findWrittenHeadline(run.protocol, run.recording, shown)) return shown.definition
  const created = createKeyStepOfRun({ ...run, scenario: scenarioOfCurrentBranch(run) }, step)
  if (created === undefined || shown?.headline === undefined) return created
  const claim = narrationToHeadline(shown.headline)
  const { show } = shown.definition
  return {
    ...created,
    ...(show && { show }),
    claim,
    subjects: completeSubjectsForFile(run.scenario.lab, { ...shown.definition, claim }),
  }
}

function captureKeySteps(run: LoadedRun, steps: StepsToAdd): ScenarioKeyStep[] {
  const keySteps = keyStepsOfRun(run)
  const current = isSteppingByKeySteps() ? keySteps.find(({ step }) => step === run.cursor) : undefined
  const captured =
    steps === 'current'
      ? [captureKeyStep(run, run.cursor, current)]
      : keySteps.map((keyStep) => captureKeyStep(run, keyStep.step, keyStep))
  if (captured.length === 0) throw new Error('This run has no key steps. Add single steps instead.')
  if (!captured.some(Boolean)) throw new Error('A lecture cannot refer to this step. Choose the previous or next step.')
  return captured.filter(isNotUndefined)
}

async function captureRun(steps: StepsToAdd): Promise<LectureStopWithOptionalId> {
  stopPlayback()
  if (steps === 'keySteps') await whenRunMeetsCondition((run) => !run.isRecording)
  const opened = getRunOfMainSession()
  await testCausesOfMainRun()
  if (opened === undefined) throw new Error('Open a run first.')
  const { source, branch } = opened
  const scenario = scenarioOfCurrentBranch(opened)
  const builtIn = branch === 0 ? source.builtIn : undefined
  // Keep the user's layers, so that the lecture shows the same picture.
  const { toggles, logicalTime } = mainView.getState()
  const switched = [...(await listFigureTogglesForScenario(scenario)), TABLE_VIEW_TOGGLE]
    .filter(({ name, on }) => (toggles[name] ?? on) !== on)
    .map(({ name, on }) => [name, !on])
  const hasOwnDiagram = logicalTime !== undefined && logicalTime !== LOGICAL_TIME_DIAGRAM_CLOSED
  const beats = captureKeySteps(opened, steps).map((keyStep) => {
    const show = { ...Object.fromEntries(switched), ...keyStep.show }
    // The diagram on screen may have been set by the current key step, so it does not apply to the others.
    const keepsDiagram = hasOwnDiagram && (steps === 'current' || keyStep.logical_time === undefined)
    return {
      ...toLectureKeyStep(keyStep),
      ...(keepsDiagram && { logical_time: parseLogicalTimeSettings(logicalTime) }),
      ...(!isEmptyRecord(show) && { show }),
    }
  })
  const basedOn = builtInScenarioNameOf(opened)
  return {
    kind: 'run',
    title: await describeRunForStop(opened),
    // Leave out the scenario's key steps, because the stop has its own.
    scenario: builtIn ?? toScenarioDocument({ ...scenario, basedOn, beats: undefined }),
    beats,
  }
}

async function capturePage(labId: string, pageId: string, urlState: string): Promise<LectureStopWithOptionalId> {
  const page = `${labId}/${pageId}`
  if (!Object.hasOwn(PAGE_RESULTS_CALCULATOR_LOADERS, page)) {
    throw new Error('A lecture cannot show this page. In the editor, “Add” lists the pages that a lecture can show.')
  }
  const narration = readNarrationOnPage()
  const [lab] = await loadLabsWithContents(LABS.filter(({ id }) => id === labId))
  const entry = findById(lab?.pages, pageId)
  const title = entry ? formatTitleOfPageStop(labId, entry) : pageId
  const { proposedChecks } = await analyzeKeyStepOfLabPage(page, urlState)
  // The sentence of a live system describes a passing moment.
  const claim = entry?.isLive ? LIVE_STOP_HEADLINE : narrationToHeadline(narration ?? [title])
  return { kind: 'page', title, page, beats: [{ kind: 'plain', at: urlState, claim, check: proposedChecks }] }
}

/** Returns the sentence of the page with its highlights. Only its copy for screen readers has the unabridged text. */
function readNarrationOnPage(): Sentence | undefined {
  const shown = document.querySelector('main [data-testid="narration"]')
  let rest = shown?.nextElementSibling?.textContent
  if (!shown || !rest) return undefined
  const parts: SentenceSegment[] = []
  for (const { previousElementSibling: previous, textContent: change } of shown.querySelectorAll('mark')) {
    // The same words may also occur without a highlight, so search for them together with the text before them.
    const before = previous?.matches('[data-text-run]') ? previous.textContent : ''
    const found: number = rest.indexOf(before + change)
    if (found < 0) continue
    parts.push(rest.slice(0, found) + before, { change })
    rest = rest.slice(found + before.length + change.length)
  }
  return [...parts, rest]
}
