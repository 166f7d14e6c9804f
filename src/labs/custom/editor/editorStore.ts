import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { stopPlayback } from '../../../store/player/player.ts'
import { builtInScenarioNameOf, type LoadedRun, scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { getRunOfMainSession, mainSession } from '../../../store/session/session.ts'
import { recordRunInBackground } from '../../../store/session/trialRun.ts'
import { UNDO_LABEL_FOR_CODE_EDITS } from '../../../store/session/undoHistory.ts'
import { formatLinkToScenarioStart } from '../../../store/url/link.ts'
import { isRunPageOpen } from '../../../store/view.ts'
import { withReplacedProtocolCode } from './editedScenario.ts'
import { type ProtocolEditorState, useProtocolEditorState } from './editorState.ts'
import {
  protocolExampleNameOf,
  protocolSourceOf,
  setProtocolEditorOpen,
  uneditedExampleCodeOf,
} from './editorVisibility.ts'
import {
  createProtocolDraft,
  lastDraftOfBrowserTab,
  listProtocolDrafts,
  type ProtocolDraft,
  protocolDrafts,
  saveProtocolDraft,
} from './protocolDrafts.ts'
import { protocolTitleOf } from './protocolExamples.ts'

/** The protocol runs again after the user has stopped typing for this time. */
const RERUN_DELAY_ms = 450

const { getState, setState } = useProtocolEditorState

let pendingRerun: AbortController | undefined

function getOpenProtocolRun(): LoadedRun | undefined {
  const opened = getRunOfMainSession()
  return opened?.scenario.lab === 'custom' && isRunPageOpen() ? opened : undefined
}

const belongsTo = (run: LoadedRun, { example, runSource }: Pick<ProtocolEditorState, 'example' | 'runSource'>) =>
  example === protocolExampleNameOf(run) && runSource === protocolSourceOf(run.scenario)

/** Shows the code of the open run, or the user's draft of that code. Call it whenever the open run may have changed. */
export function syncEditorWithRun(): void {
  const run = getOpenProtocolRun()
  if (run === undefined) return
  if (!belongsTo(run, getState())) {
    const runSource = protocolSourceOf(run.scenario)
    const drafts = listProtocolDrafts().filter(({ isSetAside }) => !isSetAside)
    const last = lastDraftOfBrowserTab.read('')
    const draft =
      drafts.find(({ id }) => id === last?.id && belongsTo(run, last)) ?? drafts.find((draft) => belongsTo(run, draft))
    const text = draft?.text ?? runSource
    const isDraftSaved = draft === undefined || !protocolDrafts.isUnsaved(draft.id)
    setState({
      example: protocolExampleNameOf(run),
      runSource,
      text,
      draft,
      error: undefined,
      isDraftSaved,
      isFromOtherTab: false,
    })
  }
  // Another tab may have changed the draft while the editor was closed.
  showDraftOfOtherTab(getState().draft?.id ?? '')
  scheduleRerun()
}

/** Shows the changes that other tabs make to the code in the editor, until the returned function is called. */
export const watchDraftChangesInOtherTabs = (): (() => void) =>
  protocolDrafts.watchOtherTabs((id) => showDraftOfOtherTab(id) && scheduleRerun())

/** Shows a draft that another tab has saved, if it belongs in this editor. Returns whether the text has changed. */
function showDraftOfOtherTab(id: string): boolean {
  const [run, changed, { draft, text }] = [getOpenProtocolRun(), protocolDrafts.read(id), getState()]
  if (run === undefined || changed === undefined || changed.isSetAside) return false
  if (draft === undefined ? !belongsTo(run, changed) : draft.id !== id) return false
  if (changed.text === text) return false
  setState({ text: changed.text, draft: changed, isFromOtherTab: true })
  rememberDraftOfTab()
  return true
}

function rememberDraftOfTab(): void {
  const { draft, example = '', runSource = '' } = getState()
  if (draft !== undefined) lastDraftOfBrowserTab.write('', { id: draft.id, example, runSource }, false)
}

export const formatLinkToProtocolRun = (scenario: Scenario, builtIn?: string): string =>
  formatLinkToScenarioStart(scenario, builtIn) ?? '/custom/custom-new'

export function editProtocolText(text: string): void {
  // Record that the editor is open. Otherwise it would close if the user's edits restored a lesson's original code.
  setProtocolEditorOpen(true)
  setState({ text, isFromOtherTab: false })
  saveTextAsDraft()
  scheduleRerun()
}

function saveTextAsDraft(): void {
  const run = getOpenProtocolRun()
  if (run === undefined) return
  const { text, draft: before } = getState()
  const runSource = protocolSourceOf(run.scenario)
  if (text === runSource && text === uneditedExampleCodeOf(run)) {
    if (before !== undefined) protocolDrafts.delete(before.id)
    setState({ draft: undefined, isDraftSaved: true })
    return
  }
  const changed = { text, runSource, runPath: formatLinkToProtocolRun(run.scenario, run.source.builtIn) }
  const draft = before
    ? { ...before, ...changed, savedAt_ms: Date.now() }
    : createProtocolDraft({ ...changed, example: protocolExampleNameOf(run), title: protocolTitleOf(run) })
  setState({ draft, isDraftSaved: saveProtocolDraft(draft) })
  rememberDraftOfTab()
}

/** Cancels the pending rerun, and returns the signal that cancels the next rerun. */
function replacePendingRerun(): AbortSignal {
  pendingRerun?.abort()
  pendingRerun = new AbortController()
  return pendingRerun.signal
}

function scheduleRerun(): void {
  const signal = replacePendingRerun()
  if (getState().text !== getState().runSource) {
    setTimeout(() => signal.aborted || void rerun(signal, UNDO_LABEL_FOR_CODE_EDITS), RERUN_DELAY_ms)
    return
  }
  setState({ error: undefined })
  // Even unedited code can throw an error, for example after the user runs a command. Run it again to get the error.
  const run = getOpenProtocolRun()
  if (run !== undefined && hasRunStoppedEarly(run))
    recordRunInBackground(scenarioOfCurrentBranch(run), signal).catch((thrown: unknown) => showError(thrown, signal))
}

export const hasRunStoppedEarly = ({ recording, isRecording }: LoadedRun): boolean =>
  !isRecording && !recording.complete

function showError(thrown: unknown, signal: AbortSignal): void {
  const error = thrown instanceof UserCodeError ? thrown : new UserCodeError(thrownErrorMessage(thrown))
  if (!signal.aborted) setState({ error })
}

/** Returns the scenario whose code will be replaced by the text in the editor. */
function scenarioToEdit(run: LoadedRun): Scenario {
  const refused = getState().draft?.refusedScenario
  // The cast is safe, because `withReplacedProtocolCode` validates the stored scenario before it runs.
  if (refused !== undefined) return refused as unknown as Scenario
  const { origin, scenario: shown } = run.tree.branch(run.branch)
  // A counterexample prescribes an order of events that fits only the old code. So if one is shown, the new code uses
  // the scenario from before model checking.
  const scenario = origin?.way === undefined ? shown : run.scenario
  const { leftOut } = getState()
  const basedOn = builtInScenarioNameOf(run)
  return { ...scenario, ...(basedOn && { basedOn }), ...(leftOut?.of === scenario && { actions: leftOut.all }) }
}

/** Replaces the run if the text runs without errors. Otherwise keeps the run and reports the error. */
async function rerun(signal: AbortSignal, undoName: string): Promise<void> {
  const run = getOpenProtocolRun()
  if (run === undefined || !belongsTo(run, getState())) return
  const { text, runSource } = getState()
  try {
    const before = scenarioToEdit(run)
    const edited = withReplacedProtocolCode(before, text)
    await recordRunInBackground(edited, signal)
    if (signal.aborted) return
    // The user has changed the run in the meantime, for example by crashing a node.
    if (getOpenProtocolRun()?.tree !== run.tree) return syncEditorWithRun()
    stopPlayback()
    setState({ runSource: text, error: undefined })
    const [problem] = mainSession.getState().edit(() => edited, undefined, undoName)
    if (problem !== undefined) throw new Error(problem.text)
    setState(({ draft }) => ({ draft: draft && { ...draft, refusedScenario: undefined } }))
    const of = getRunOfMainSession()?.scenario
    setState({ leftOut: of && edited.actions.length < before.actions.length ? { of, all: before.actions } : undefined })
    if (getState().isFromOtherTab) rememberDraftOfTab()
    else saveTextAsDraft()
  } catch (thrown) {
    if (!signal.aborted) setState({ runSource })
    showError(thrown, signal)
  }
}

/** Restores the example's code. The draft stays in the list of drafts, so the user can return to it. */
export function resetProtocolToExample(): void {
  const run = getOpenProtocolRun()
  const text = run && uneditedExampleCodeOf(run)
  if (run === undefined || text === undefined) return
  for (const draft of listProtocolDrafts()) {
    if (draft.example === protocolExampleNameOf(run) && draft.runSource === text)
      saveProtocolDraft({ ...draft, isSetAside: true })
  }
  lastDraftOfBrowserTab.delete('')
  setProtocolEditorOpen(true)
  setState({ text, draft: undefined, error: undefined, isDraftSaved: true, isFromOtherTab: false })
  const signal = replacePendingRerun()
  if (text !== getState().runSource) void rerun(signal, 'the example’s code')
}

/** Opens the draft's last run, with the draft in the editor. */
export function openProtocolDraft(draft: ProtocolDraft): void {
  saveProtocolDraft({ ...draft, isSetAside: false, savedAt_ms: Date.now() })
  lastDraftOfBrowserTab.delete('')
  setProtocolEditorOpen(true, draft.example)
  const run = getOpenProtocolRun()
  pendingRerun?.abort()
  // `syncEditorWithRun` loads a draft only if the run's code has changed, so make the editor forget the current code.
  if (getState().runSource === draft.runSource) setState({ runSource: undefined })
  if (run !== undefined && belongsTo(run, draft)) syncEditorWithRun()
  else location.hash = draft.runPath
}
