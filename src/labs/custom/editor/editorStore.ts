import { create } from 'zustand'
import type { Scenario, ScenarioAction } from '../../../engine/scenario/scenario.ts'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { stopPlayback } from '../../../store/player/player.ts'
import { builtInScenarioNameOf, type LoadedRun, scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { useSession } from '../../../store/session/session.ts'
import { recordTrialRun } from '../../../store/session/trialRun.ts'
import { CODE_EDIT_NAME } from '../../../store/session/undoHistory.ts'
import { formatLink } from '../../../store/url/link.ts'
import { useView } from '../../../store/view.ts'
import { withProtocolSource } from './editedScenario.ts'
import { exampleNameOf, exampleSourceOf, protocolSourceOf, setProtocolEditorOpen } from './editorVisibility.ts'
import {
  createProtocolDraft,
  deleteProtocolDraft,
  listProtocolDrafts,
  type ProtocolDraft,
  saveProtocolDraft,
} from './protocolDrafts.ts'
import { protocolTitleOf } from './protocolExamples.ts'

/** The protocol runs again after the user has stopped typing for this time. */
const RERUN_DELAY_ms = 450

interface ProtocolEditorState {
  /** The example and the code of the run that the editor belongs to. */
  readonly example: string | undefined
  readonly runSource: string | undefined
  readonly text: string
  /** The draft that `text` is saved in. Undefined until the user types. */
  readonly draft: ProtocolDraft | undefined
  readonly isDraftSaved: boolean
  /** The reason why `text` does not run. */
  readonly error: UserCodeError | undefined
  /**
   * Set if an edit left out actions that name a missing node or command. The next edit tries `all` actions again,
   * because the user may be halfway through retyping a name.
   */
  readonly leftOut: { readonly of: Scenario; readonly all: readonly ScenarioAction[] } | undefined
}

export const useProtocolEditor = create<ProtocolEditorState>()(() => ({
  example: undefined,
  runSource: undefined,
  text: '',
  draft: undefined,
  isDraftSaved: true,
  error: undefined,
  leftOut: undefined,
}))

const { getState, setState } = useProtocolEditor

let pendingRerun: AbortController | undefined

function getOpenProtocolRun(): LoadedRun | undefined {
  const { opened } = useSession.getState()
  return opened?.scenario.lab === 'custom' && useView.getState().page === undefined ? opened : undefined
}

const belongsTo = (run: LoadedRun, { example, runSource }: Pick<ProtocolEditorState, 'example' | 'runSource'>) =>
  example === exampleNameOf(run) && runSource === protocolSourceOf(run.scenario)

/** Shows the code of the open run, or the user's draft of that code. Call it whenever another run may be open. */
export function syncEditorWithRun(): void {
  const run = getOpenProtocolRun()
  if (run === undefined) return
  if (!belongsTo(run, getState())) {
    const runSource = protocolSourceOf(run.scenario)
    const draft = listProtocolDrafts().find((draft) => !draft.isSetAside && belongsTo(run, draft))
    const text = draft?.text ?? runSource
    setState({ example: exampleNameOf(run), runSource, text, draft, error: undefined, isDraftSaved: true })
  }
  scheduleRerun()
}

export function editProtocolText(text: string): void {
  // Otherwise the editor would close when the code equals a lesson's code again.
  setProtocolEditorOpen(true)
  setState({ text })
  saveTextAsDraft()
  scheduleRerun()
}

function saveTextAsDraft(): void {
  const run = getOpenProtocolRun()
  if (run === undefined) return
  const { text, draft: before } = getState()
  const runSource = protocolSourceOf(run.scenario)
  if (text === runSource && text === exampleSourceOf(run)) {
    if (before !== undefined) deleteProtocolDraft(before)
    setState({ draft: undefined, isDraftSaved: true })
    return
  }
  const link = { source: run.source, scenario: run.scenario, tree: { branches: [] }, branch: 0, cursor: 0 }
  const changed = { text, runSource, runPath: formatLink(link) ?? '/custom/custom-new' }
  const draft = before
    ? { ...before, ...changed, savedAt_ms: Date.now() }
    : createProtocolDraft({ ...changed, example: exampleNameOf(run), title: protocolTitleOf(run) })
  setState({ draft, isDraftSaved: saveProtocolDraft(draft) })
}

function scheduleRerun(): void {
  pendingRerun?.abort()
  pendingRerun = new AbortController()
  const { signal } = pendingRerun
  if (getState().text !== getState().runSource) {
    setTimeout(() => signal.aborted || void rerun(signal, CODE_EDIT_NAME), RERUN_DELAY_ms)
    return
  }
  setState({ error: undefined })
  // The run on screen can stop at an error too, if it came from a link or if the user ran a command.
  const run = getOpenProtocolRun()
  if (run !== undefined && hasRunStoppedEarly(run))
    recordTrialRun(scenarioOfCurrentBranch(run), signal).catch((thrown: unknown) => showError(thrown, signal))
}

export const hasRunStoppedEarly = ({ recording, isRecording }: LoadedRun): boolean =>
  !isRecording && !recording.complete

function showError(thrown: unknown, signal: AbortSignal): void {
  const error = thrown instanceof UserCodeError ? thrown : new UserCodeError(thrownErrorMessage(thrown))
  if (!signal.aborted) setState({ error })
}

/** Returns the scenario that new code runs in. */
function scenarioToEdit(run: LoadedRun): Scenario {
  const { origin, scenario: shown } = run.tree.branch(run.branch)
  // A counterexample fixes the order of the old code's events, so the new code starts from the run before the check.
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
    const edited = withProtocolSource(before, text)
    await recordTrialRun(edited, signal)
    if (signal.aborted) return
    // The user has changed the run in the meantime, for example by crashing a node.
    if (getOpenProtocolRun()?.tree !== run.tree) return syncEditorWithRun()
    stopPlayback()
    setState({ runSource: text, error: undefined })
    const [problem] = useSession.getState().edit(() => edited, undefined, undoName)
    if (problem !== undefined) throw new Error(problem.text)
    const of = useSession.getState().opened?.scenario
    setState({ leftOut: of && edited.actions.length < before.actions.length ? { of, all: before.actions } : undefined })
    saveTextAsDraft()
  } catch (thrown) {
    if (!signal.aborted) setState({ runSource })
    showError(thrown, signal)
  }
}

/** Restores the example's code. The draft stays in the list of drafts, so the user can return to it. */
export function resetProtocolToExample(): void {
  const run = getOpenProtocolRun()
  const text = run && exampleSourceOf(run)
  if (run === undefined || text === undefined) return
  for (const draft of listProtocolDrafts()) {
    if (draft.example === exampleNameOf(run) && draft.runSource === text)
      saveProtocolDraft({ ...draft, isSetAside: true })
  }
  setProtocolEditorOpen(true)
  setState({ text, draft: undefined, error: undefined, isDraftSaved: true })
  pendingRerun?.abort()
  pendingRerun = new AbortController()
  if (text !== getState().runSource) void rerun(pendingRerun.signal, 'the example’s code')
}

/** Opens the draft's last run, with the draft in the editor. */
export function openProtocolDraft(draft: ProtocolDraft): void {
  saveProtocolDraft({ ...draft, isSetAside: false, savedAt_ms: Date.now() })
  setProtocolEditorOpen(true, draft.example)
  const run = getOpenProtocolRun()
  pendingRerun?.abort()
  // The editor looks for a draft only when it gets other code.
  if (getState().runSource === draft.runSource) setState({ runSource: undefined })
  if (run !== undefined && belongsTo(run, draft)) syncEditorWithRun()
  else location.hash = draft.runPath
}
