import { createContext } from 'react'
import { createStore } from 'zustand'
import type { Recording } from '../engine/record/recording.ts'
import type { Fault } from '../engine/scenario/fault.ts'
import type { Action, Scenario } from '../engine/scenario/scenario.ts'
import { type AnyProtocol, protocolOf } from '../protocols/registry.ts'
import { type BranchId, type BranchOrigin, BranchTree } from './branches.ts'
import { builtInNamed, loadBuiltIn } from './builtIn.ts'
import { act, edit, type LeftOut, type Outcome, snapshotOf } from './byHand.ts'
import { type Deed, type Deeds, lastDeed, NO_DEEDS, nextDeed, statesOf, withDeed } from './deeds.ts'
import { useNotices } from './notices.ts'
import type { Opened, Snapshot, Source } from './opened.ts'
import { overridable } from './overridable.ts'
import { recordInSlices } from './recordInSlices.ts'
import { showSkippedActions } from './skippedActionNotice.ts'
import { precompute } from './userCode/precompute.ts'
import { useView } from './view.ts'

/** How many steps the page records by itself; a longer run says so, and goes on when the user asks. */
export function stepsAtATime({ recordedSteps = 200_000 }: AnyProtocol): number {
  return recordedSteps
}

/** The most nodes that the page begins with: to build more would hold it for seconds. */
const MAX_NODES = 100_000

/** Throws a RangeError, with words for the user, before anything is built that is too large for a page. */
export function refuseTooLarge({ format }: AnyProtocol, scenario: Scenario): void {
  const count = format.nodeCount?.(scenario) ?? 0
  if (count <= MAX_NODES) return
  const [found, most] = [count, MAX_NODES].map((number) => number.toLocaleString('en'))
  throw new RangeError(
    `The scenario has ${found} nodes, but the page can show at most ${most}. Run it with the command-line tool instead.`,
  )
}

/** A recording of more steps is not kept for who may undo an edit. */
const MAX_KEPT_STEPS = 5_000

export interface Place {
  /** The branches of the scenario; without it there is none beside the trunk. */
  readonly tree?: BranchTree
  readonly branch?: BranchId
  readonly cursor?: number
}

interface Session {
  readonly opened: Opened | undefined
  /** What was done by hand to what is open. */
  readonly deeds: Deeds
  /** Opens a scenario, at a place in it. Resolves when the place is recorded; says whether the step exists. */
  open: (scenario: Scenario, source: Source, place?: Place) => Promise<{ readonly stepExists: boolean }>
  /**
   * Changes the scenario, with what was done by hand in the branch on screen, and runs it again at once. The
   * step number stays where it exists, or is `cursor`.
   *
   * @param what the parameter that is changed, for who undoes it.
   */
  edit: (change: (scenario: Scenario) => Scenario, cursor?: number, what?: string) => readonly Fault[]
  /**
   * Goes to a step of the current branch; outside the run it stops at its ends. A step that is not recorded yet
   * is shown as soon as it is, unless the user goes elsewhere before.
   */
  goTo: (cursor: number) => void
  /** Does something to the world after the current step, and takes its first step: see `act` in byHand.ts. */
  act: (action: Action | readonly Action[], steps?: number) => readonly Fault[]
  /** Opens a branch as it is described, at its fork. */
  grow: (origin: BranchOrigin) => void
  /** Takes back what was done last by hand, or does it again; returns what that was. */
  undo: () => Deed | undefined
  redo: () => Deed | undefined
  /** Returns to a state between the deeds, if there is one that is meant. */
  recall: (isMeant: (state: Snapshot) => boolean) => boolean
  switchTo: (branch: BranchId) => void
  /** Stops recording; what is recorded stays. */
  cancelRecording: () => void
  /** Records what follows after a recording that was stopped, or longer than the page records by itself. */
  recordOn: () => void
}

let cancel: (() => void) | undefined
/** Aborts the wait for the original or the user functions of a run that is no longer wanted. */
let waiting: AbortController | undefined

function restartWaiting(): AbortController {
  waiting?.abort()
  waiting = new AbortController()
  return waiting
}

const frameOf = (recording: Recording<unknown>, cursor: number) =>
  recording.frame(cursor, !useView.getState().predicting)

/** A run that cannot go on is a fault of ours; what is recorded of it stays on screen. */
function sayItFailed(error: unknown): void {
  useNotices.getState().show({
    kind: 'error',
    title: 'The simulation stopped because of an error',
    lines: [error instanceof Error ? error.message : String(error)],
  })
}

const LEFT_OUT: Readonly<Record<LeftOut, string>> = {
  byHand: 'Your actions on messages (such as drops) were removed',
  allOfScript: 'The scenario’s actions on messages (such as drops) were removed',
  someOfScript: 'Some of the scenario’s actions on messages (such as drops) were removed',
}

/** Says that actions on messages were left out, and whose they were. */
export function sayWhatIsLeftOut(leftOut: LeftOut, wayBack = 'Choose Undo to return to the previous run.'): void {
  useNotices.getState().show({
    kind: 'info',
    ofPlace: true,
    title: LEFT_OUT[leftOut],
    lines: [`These actions applied to messages that are never sent with the new settings. ${wayBack}`],
  })
}

const session = createStore<Session>()((set, get) => {
  /** The step that was asked for last; it may not be recorded yet. */
  let wanted = 0

  /**
   * Shows a branch, records what is missing of it, and resolves when the step is recorded or cannot be.
   *
   * @param deeds what was done by hand by then.
   * @param maxSteps where recording stops.
   */
  async function show(shown: Snapshot, deeds: Deeds, maxSteps = stepsAtATime(shown.protocol)): Promise<boolean> {
    refuseTooLarge(shown.protocol, shown.scenario)
    const controller = restartWaiting()
    const pending = precompute(shown.scenario, controller)
    if (pending !== undefined) await pending
    if (controller.signal.aborted) return false
    // Made first: where a scenario cannot be run, what is shown goes on.
    const recorder = shown.tree.recorder(shown.branch)
    cancel?.()
    const { recording } = recorder
    const { source, protocol, scenario, tree, branch } = shown
    // What was done by hand may run code that the scenario itself does not.
    const listing = protocol.listing(tree.branch(branch).scenario)
    wanted = shown.cursor
    const publish = (recordingOn: boolean) => {
      const now = get().opened
      // Until the wanted step is there the figure stays: drawing each slice would slow the recording down.
      const stays = recordingOn && wanted > recording.length && now?.recording === recording
      const cursor = stays ? now.cursor : Math.min(wanted, recording.length)
      const frame = now?.recording === recording && now.cursor === cursor ? now.frame : frameOf(recording, cursor)
      const { length } = recording
      const place = { source, protocol, scenario, tree, branch, cursor }
      set({ opened: { ...place, listing, recording, length, recordingOn, frame }, deeds })
    }
    const isThere = () => recording.length >= shown.cursor
    return new Promise((resolve, reject) => {
      const stop = recordInSlices(recorder, maxSteps, {
        awaited: () => wanted,
        progress(on) {
          publish(on)
          // Deferred, because the caller may still change the page, which clears the notices about the previous run.
          queueMicrotask(() => {
            // A user's move often leaves a later scripted action with nothing to do. That is no mistake in the file.
            if (get().opened?.recording === recording)
              showSkippedActions(on || branch > 0 || deeds.at > 0 ? [] : recorder.skippedActions())
          })
          if (!on || isThere()) resolve(isThere())
        },
        failed(error) {
          publish(false)
          reject(error)
        },
      })
      cancel = () => {
        stop()
        resolve(isThere())
      }
    })
  }

  /** Shows what comes of something that was done by hand, and remembers it. */
  function finish(outcome: Outcome, what: Deed['what']): readonly Fault[] {
    const { opened, deeds } = get()
    if (!outcome.ok) return outcome.faults
    if (opened === undefined) return []
    const { next, leftOut } = outcome
    const before = snapshotOf(opened)
    // An edited scenario shares nothing with the one before, which nobody may ever look at again.
    const isLarge = next.tree.branches.length === 1 && opened.length > MAX_KEPT_STEPS
    const deed = {
      what,
      before: isLarge ? { ...before, tree: before.tree.unrecorded() } : before,
      after: next,
      done_ms: performance.now(),
    }
    show(next, withDeed(deeds, deed)).catch(sayItFailed)
    // After the other run is shown: with it goes what was said of the one before.
    if (leftOut !== undefined) sayWhatIsLeftOut(leftOut)
    return []
  }

  return {
    opened: undefined,
    deeds: NO_DEEDS,

    async open(scenario, source, { tree: given, branch: wantedBranch = 0, cursor = 0 } = {}) {
      const protocol = protocolOf(scenario.lab)
      // The key steps and the words of an edited scenario depend on its original. It also runs without it.
      if (scenario.basedOn !== undefined && !builtInNamed(scenario.basedOn)) {
        const { signal } = restartWaiting()
        await loadBuiltIn(scenario.basedOn).catch(() => {})
        if (signal.aborted) return { stepExists: false }
      }
      const tree = given ?? BranchTree.of(protocol, scenario)
      const branch = wantedBranch < tree.branches.length ? wantedBranch : 0
      const stepExists = await show({ source, protocol, scenario, tree, branch, cursor }, NO_DEEDS)
      return { stepExists }
    },

    edit(change, cursor, what = 'the scenario') {
      const { opened } = get()
      // The step that was asked for may not have been in the run before.
      return opened === undefined ? [] : finish(edit(opened, change, cursor ?? wanted), what)
    },

    goTo(step) {
      const { opened } = get()
      if (opened === undefined) return
      const cursor = Math.min(Math.max(0, step), opened.recording.length)
      // Who stays at the end of an edited run that is too short goes on wanting the step of before.
      if (cursor === opened.cursor && !opened.recordingOn) return
      wanted = opened.recordingOn ? Math.max(0, step) : cursor
      if (cursor === opened.cursor) return
      set({ opened: { ...opened, cursor, frame: frameOf(opened.recording, cursor) } })
    },

    act(action, steps = 1) {
      const { opened } = get()
      const actions = 'do' in action ? [action] : action
      return opened === undefined ? [] : finish(act(opened, actions, steps), actions)
    },

    grow(origin) {
      const { opened } = get()
      if (opened === undefined) return
      const { action, later = [] } = origin
      const tree = opened.tree.grow(origin)
      const place = { tree, branch: tree.branches.length - 1, cursor: action.at_step ?? 0 }
      finish({ ok: true, next: { ...snapshotOf(opened), ...place } }, [action, ...later])
    },

    undo() {
      const { deeds } = get()
      const deed = lastDeed(deeds)
      if (deed !== undefined) show(deed.before, { ...deeds, at: deeds.at - 1 }).catch(sayItFailed)
      return deed
    },

    redo() {
      const { deeds } = get()
      const deed = nextDeed(deeds)
      if (deed !== undefined) show(deed.after, { ...deeds, at: deeds.at + 1 }).catch(sayItFailed)
      return deed
    },

    recall(isMeant) {
      const { deeds } = get()
      const states = statesOf(deeds)
      const at = states.findLastIndex(isMeant)
      const state = states[at]
      if (state !== undefined) show(state, { ...deeds, at }).catch(sayItFailed)
      return state !== undefined
    },

    switchTo(branch) {
      const { opened, deeds } = get()
      if (opened === undefined || branch === opened.branch) return
      show({ ...opened, branch }, deeds).catch(sayItFailed)
    },

    cancelRecording() {
      cancel?.()
      const { opened } = get()
      if (opened !== undefined) set({ opened: { ...opened, recordingOn: false } })
    },

    recordOn() {
      const { opened, deeds } = get()
      if (opened !== undefined) show(opened, deeds, opened.length + stepsAtATime(opened.protocol)).catch(sayItFailed)
    },
  }
})

/** Gives the views under it another run than the page's: a side of a comparison. */
export const SessionOverride = createContext<Partial<Session> | undefined>(undefined)

/** The session of the page. Components select the fields that they show. */
export const useSession = overridable(session, SessionOverride)

useView.subscribe(({ predicting }, before) => {
  const { opened } = useSession.getState()
  if (predicting === before.predicting || opened === undefined) return
  useSession.setState({ opened: { ...opened, frame: frameOf(opened.recording, opened.cursor) } })
})
