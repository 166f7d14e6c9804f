import { createContext, use } from 'react'
import { createStore } from 'zustand'
import { useShallow } from 'zustand/react/shallow'
import type { Recording } from '../../engine/record/recording.ts'
import { recordingStepLimit } from '../../engine/record/recordingStepLimit.ts'
import type { ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import { UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { assertScenarioFitsInBrowser } from '../../loading/pageLimits.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { isEmbedded } from '../embedded.ts'
import { getCachedBuiltInScenario, loadBuiltInScenario } from '../loading/builtInScenarios.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../notices.ts'
import { type ReadOnlyStore, useStoreSelector } from '../runStore.ts'
import { omitActionsOfLesson, showNoticeAboutSkippedActions } from '../skippedActionNotice.ts'
import { precomputeUserFunctionResults } from '../user-code/precompute.ts'
import { mainView } from '../view.ts'
import { type BranchDefinition, type BranchId, BranchTree } from './branchTree.ts'
import { appendContinuation } from './continueRun.ts'
import type { LoadedRun, RunWithoutCursor, ScenarioSource, SessionSnapshot } from './openRun.ts'
import { isOwnSystem } from './ownSystem.ts'
import { restoreUndoHistory } from './ownSystemHistory.ts'
import { recordRunIncrementally } from './recordInSlices.ts'
import { showRemovedActionsNotice } from './removedActions.ts'
import {
  EMPTY_UNDO_HISTORY,
  entryToRedo,
  entryToUndo,
  pushUndoEntry,
  replaceCurrentSnapshot,
  snapshotsInUndoHistory,
  type UndoEntry,
  type UndoHistory,
} from './undoHistory.ts'
import {
  type ActionPlacement,
  applyScenarioEdit,
  applyUserActions,
  type SessionChangeResult,
  toSessionSnapshot,
} from './userEdits.ts'

/** To save memory, the undo history discards a recording with more steps than this. Undo then records the run again. */
const MAX_KEPT_STEPS = 5_000

export interface BranchAndStepToOpen {
  /** The branches of the scenario. If omitted, there is only the original run. */
  readonly tree?: BranchTree
  readonly branch?: BranchId
  readonly cursor?: number
}

/** The step after which a user action applies, if it is not the current step, and the part of the script that runs. */
interface ActionFork extends ActionPlacement {
  readonly step: number
}

interface RecordingOptions {
  /** The step at which recording stops. */
  readonly maxSteps?: number
  /** Called when recording stops, if the run is still on screen. */
  readonly onRecorded?: () => void
}

export interface SessionState {
  readonly opened: LoadedRun | undefined
  /** The user's actions and edits in the open scenario. */
  readonly undoHistory: UndoHistory
  /** Opens a scenario at a position. Resolves once that position is recorded. */
  open: (scenario: Scenario, source: ScenarioSource, position?: BranchAndStepToOpen) => Promise<void>
  /**
   * Applies `change` to the scenario of the current branch, which includes the user's actions, and runs it again
   * immediately.
   *
   * @param cursor the step to show. By default, the current step number is kept if possible.
   * @param what the name of the changed parameter, for the undo history.
   */
  edit: (change: (scenario: Scenario) => Scenario, cursor?: number, what?: string) => readonly ValidationError[]
  /**
   * Goes to a step of the current branch, clamped to the run. A step that is not recorded yet is shown once it is
   * recorded, unless the user goes to another step first.
   */
  goTo: (cursor: number) => void
  /** Applies a user action after the current step and shows its result. See `applyUserActions`. */
  act: (
    action: ScenarioAction | readonly ScenarioAction[],
    steps?: number,
    fork?: ActionFork,
  ) => readonly ValidationError[]
  /** Adds a branch and opens it at its fork. */
  addBranch: (origin: BranchDefinition) => void
  /** Undoes or redoes the user's latest change, and returns its undo entry. */
  undo: () => UndoEntry | undefined
  redo: () => UndoEntry | undefined
  /** Restores the latest state in the undo history that satisfies the predicate. Returns whether a state matched. */
  restoreSnapshot: (matches: (state: SessionSnapshot) => boolean) => boolean
  switchTo: (branch: BranchId) => void
  /** Stops recording, and keeps the steps recorded so far. */
  cancelRecording: () => void
  /** Continues a recording that was stopped or that reached the step limit. */
  resumeRecording: () => void
  /**
   * Computes the current frame again. Needed when Predict mode is switched on or off, because that mode hides the next
   * step from the user.
   */
  refreshFrame: () => void
}

const frameOf = (recording: Recording, cursor: number) => recording.frame(cursor, mainView.getState().revealsFuture)

/**
 * Calls `applyChange`, which may run a protocol that the user wrote. If that code throws, returns its error as the
 * result.
 */
function catchUserCodeError(applyChange: () => SessionChangeResult): SessionChangeResult {
  try {
    return applyChange()
  } catch (error) {
    if (error instanceof UserCodeError) return { ok: false, errors: [{ path: '', text: error.message }] }
    throw error
  }
}

/** Reports an error in the user's protocol or a bug in Clusterscope. The recorded steps stay on screen. */
function showSimulationError(error: unknown): void {
  showErrorNotice('The simulation stopped because of an error', [thrownErrorMessage(error)], NOTICE_UNTIL_PAGE_CHANGES)
}

/** Creates the session store of one open run. */
export const createSessionStore = (initial?: LoadedRun) =>
  createStore<SessionState>()((set, get) => {
    let cancel: (() => void) | undefined
    /**
     * Aborts the preparation of a run when another run is requested. Preparation means loading the original scenario,
     * or running the user's map and reduce functions.
     */
    let waiting: AbortController | undefined
    /** The most recently requested step, which may not be recorded yet. */
    let requestedStep = initial?.cursor ?? 0

    function restartWaiting(): AbortController {
      waiting?.abort()
      waiting = new AbortController()
      return waiting
    }

    /**
     * Shows a branch and records its missing steps. Resolves when the requested step is recorded or recording ends.
     *
     * @param undoHistory the undo history that belongs to this state.
     */
    async function show(
      shown: SessionSnapshot,
      undoHistory: UndoHistory,
      { maxSteps = recordingStepLimit(shown.protocol), onRecorded }: RecordingOptions = {},
    ): Promise<void> {
      const { protocol, tree, branch } = shown
      const { scenario } = tree.branch(branch)
      assertScenarioFitsInBrowser(protocol, scenario)
      const controller = restartWaiting()
      const pending = precomputeUserFunctionResults(scenario, controller)
      if (pending !== undefined) await pending
      if (controller.signal.aborted) return
      // Create the recorder before canceling the old one, so that the current run continues if the new scenario cannot
      // run.
      const recorder = tree.recorder(branch)
      cancel?.()
      const { recording } = recorder

      // Use the branch's scenario, because user actions may run code that the original scenario does not.
      const listing = protocol.listing(scenario)
      requestedStep = shown.cursor
      const publish = (isStillRecording: boolean) => {
        const now = get().opened
        // Keep showing the current step until the requested step is recorded. Rendering the steps in between would slow
        // down the recording.
        const keepsCursor = isStillRecording && requestedStep > recording.length && now?.recording === recording
        const cursor = keepsCursor ? now.cursor : Math.min(requestedStep, recording.length)
        const frame = now?.recording === recording && now.cursor === cursor ? now.frame : frameOf(recording, cursor)
        const { length } = recording
        const position = { ...toSessionSnapshot(shown), cursor }
        set({ opened: { ...position, listing, recording, length, isRecording: isStillRecording, frame }, undoHistory })
      }
      return new Promise((resolve, reject) => {
        const stop = recordRunIncrementally(recorder, maxSteps, {
          awaitedStep: () => requestedStep,
          onProgress(inProgress) {
            publish(inProgress)
            // Show the notice about skipped actions in a microtask. The caller may still switch to another page, and
            // that would remove a notice shown now.
            queueMicrotask(() => {
              // Report skipped actions only for the unchanged scenario. A change by the user often makes a later action
              // pointless, and that is not a mistake in the file.
              if (get().opened?.recording === recording)
                showNoticeAboutSkippedActions(
                  inProgress || branch > 0 || undoHistory.position > 0
                    ? []
                    : omitActionsOfLesson(recorder.skippedActions(), shown.scenario),
                )
            })
            if (!inProgress || recording.length >= shown.cursor) resolve()
            // Use a microtask, because a short run is recorded before `cancel` is set.
            if (!inProgress) queueMicrotask(() => get().opened?.recording === recording && onRecorded?.())
          },
          onError(error) {
            publish(false)
            reject(error)
          },
        })
        cancel = () => {
          stop()
          resolve()
        }
      })
    }

    /** Shows a snapshot from the undo history, and moves the history to `position`. */
    function showFromHistory(snapshot: SessionSnapshot, position: number, continues = false): void {
      const onRecorded = continues && isOwnSystem(snapshot) ? continueUntilConsequence : undefined
      show(snapshot, { ...get().undoHistory, position }, { onRecorded }).catch(showSimulationError)
    }

    /** Lets the run go on until the consequence of the user's action shows. One Undo removes both. */
    function continueUntilConsequence(): void {
      const { opened, undoHistory } = get()
      const after = opened && entryToUndo(undoHistory) && appendContinuation(opened)
      if (after === undefined) return
      // A user who pressed End during the recording wants the end of the continued run.
      const cursor = requestedStep === Number.POSITIVE_INFINITY ? requestedStep : after.cursor
      show({ ...after, cursor }, replaceCurrentSnapshot(undoHistory, after)).catch(showSimulationError)
    }

    /** Applies a user's action or edit to the open run, shows the result, and adds it to the undo history. */
    function commitChange(
      applyChange: (opened: LoadedRun) => SessionChangeResult,
      what: UndoEntry['change'],
      continues = false,
    ): readonly ValidationError[] {
      const { opened, undoHistory } = get()
      if (opened === undefined) return []
      const outcome = catchUserCodeError(() => applyChange(opened))
      if (!outcome.ok) return outcome.errors
      const { next, removedActions } = outcome
      const before = toSessionSnapshot(opened)
      // After an edit, the previous run is needed only for undo. If its recording is large, discard the recording to
      // free memory.
      const isLarge = next.tree.branches.length === 1 && opened.length > MAX_KEPT_STEPS
      const entry = {
        change: what,
        before: isLarge ? { ...before, tree: before.tree.withoutRecordings() } : before,
        after: next,
        done_ms: performance.now(),
      }
      const onRecorded = continues && !isEmbedded ? continueUntilConsequence : undefined
      show(next, pushUndoEntry(undoHistory, entry), { onRecorded }).catch(showSimulationError)
      // Show the notice after the new run, because showing a run clears the notices about the previous run.
      if (removedActions !== undefined) showRemovedActionsNotice(removedActions)
      return []
    }

    return {
      opened: initial,
      undoHistory: EMPTY_UNDO_HISTORY,

      async open(scenario, source, { tree: given, branch: wantedBranch = 0, cursor = 0 } = {}) {
        const protocol = getLoadedProtocol(scenario.lab)
        // An edited scenario takes its key steps and description from its original. It still runs if the original fails
        // to load.
        if (scenario.basedOn !== undefined && !getCachedBuiltInScenario(scenario.basedOn)) {
          const { signal } = restartWaiting()
          await loadBuiltInScenario(scenario.basedOn).catch(() => {})
          if (signal.aborted) return
        }
        const tree = given ?? BranchTree.of(protocol, scenario)
        const branch = wantedBranch < tree.branches.length ? wantedBranch : 0
        const snapshot = { source, protocol, scenario, tree, branch, cursor }
        await show(snapshot, restoreUndoHistory(snapshot))
      },

      edit(change, cursor, what = 'the scenario') {
        // By default, show the step that the user last asked for. It may be later than the current step, if an earlier
        // edit shortened the run.
        const apply = (opened: LoadedRun) => applyScenarioEdit(opened, change, cursor ?? requestedStep)
        return commitChange(apply, what, isOwnSystem(get().opened))
      },

      goTo(step) {
        const { opened } = get()
        if (opened === undefined) return
        const cursor = Math.min(Math.max(0, step), opened.recording.length)
        // If the cursor does not move, do not overwrite `requestedStep`. It may lie beyond the end of a run that an
        // edit has shortened. If a later edit makes the run longer again, the cursor returns to that step.
        if (cursor === opened.cursor && !opened.isRecording) return
        requestedStep = opened.isRecording ? Math.max(0, step) : cursor
        if (cursor === opened.cursor) return
        set({ opened: { ...opened, cursor, frame: frameOf(opened.recording, cursor) } })
      },

      act(action, steps = 1, fork?: ActionFork) {
        const actions = 'do' in action ? [action] : action
        const apply = (opened: LoadedRun) => {
          const run = fork ? { ...opened, cursor: fork.step, frame: frameOf(opened.recording, fork.step) } : opened
          return applyUserActions(run, actions, steps, fork)
        }
        return commitChange(apply, actions, true)
      },

      addBranch(origin) {
        const { action, later = [] } = origin
        const fork = (opened: LoadedRun): SessionChangeResult => {
          const tree = opened.tree.addBranch(origin)
          const position = { tree, branch: tree.branches.length - 1, cursor: action.at_step ?? 0 }
          return { ok: true, next: { ...toSessionSnapshot(opened), ...position } }
        }
        commitChange(fork, [action, ...later])
      },

      undo() {
        const { undoHistory } = get()
        const entry = entryToUndo(undoHistory)
        if (entry) showFromHistory(entry.before, undoHistory.position - 1, true)
        return entry
      },

      redo() {
        const { undoHistory } = get()
        const entry = entryToRedo(undoHistory)
        if (entry) showFromHistory(entry.after, undoHistory.position + 1, true)
        return entry
      },

      restoreSnapshot(matches) {
        const snapshots = snapshotsInUndoHistory(get().undoHistory)
        const position = snapshots.findLastIndex(matches)
        if (snapshots[position]) showFromHistory(snapshots[position], position)
        return position >= 0
      },

      switchTo(branch) {
        const { opened, undoHistory } = get()
        if (opened === undefined || branch === opened.branch) return
        show({ ...opened, branch }, undoHistory).catch(showSimulationError)
      },

      cancelRecording() {
        cancel?.()
        const { opened } = get()
        if (opened !== undefined) set({ opened: { ...opened, length: opened.recording.length, isRecording: false } })
      },

      resumeRecording() {
        const { opened, undoHistory } = get()
        if (opened !== undefined)
          show(opened, undoHistory, { maxSteps: opened.length + recordingStepLimit(opened.protocol) }).catch(
            showSimulationError,
          )
      },

      refreshFrame() {
        const { opened } = get()
        if (opened !== undefined) set({ opened: { ...opened, frame: frameOf(opened.recording, opened.cursor) } })
      },
    }
  })

/** The session of the main run, which the URL, the player and the keyboard shortcuts control. */
export const mainSession = createSessionStore()

/**
 * Provides the session store to components. The default is the main run. Each side of a comparison provides its own
 * store, as does the view of one system in a run that combines several.
 */
export const SessionStoreContext = createContext<ReadOnlyStore<SessionState>>(mainSession)

/** Returns the session store of the component's run, to read it in an effect or event handler without subscribing. */
export const useSessionStore = () => use(SessionStoreContext)

/**
 * Whether any key step of the open scenario shows the logical time diagram. The scenario then opens with the diagram.
 */
export const anyKeyStepShowsLogicalTime = ({ opened }: SessionState): boolean | undefined =>
  opened?.scenario.beats?.some((keyStep) => keyStep.logical_time)

/** Selects from the session of the run that the component belongs to. */
export const useSession = <Selected>(select: (session: SessionState) => Selected) =>
  useStoreSelector(useSessionStore(), select)

/** Returns the component's run, or undefined while no run is open. The component renders again at every step. */
export const useLoadedRun = () => useSession((session) => session.opened)

function withoutCursor(opened: LoadedRun): RunWithoutCursor {
  const { cursor: _, frame: __, ...run } = opened
  return run
}

/** Like `useLoadedRun`, but the component does not render again when the user steps. */
export const useRunWithoutCursor = (): RunWithoutCursor | undefined =>
  useSession(useShallow(({ opened }) => opened && withoutCursor(opened)))

/** Returns the run that is open in the main session. Use it outside of rendering. */
export const getRunOfMainSession = () => mainSession.getState().opened
