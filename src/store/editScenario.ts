import { type Fault, faultSentences } from '../engine/scenario/fault.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { hasKeySteps } from './beats.ts'
import { edit } from './byHand.ts'
import { allowedWords } from './challenge/allowed.ts'
import { useNotices } from './notices.ts'
import type { Opened, Snapshot } from './opened.ts'
import { usePlayer } from './player.ts'
import { sayWhatIsLeftOut, useSession } from './session.ts'
import { goToLessonStart } from './steppingMode.ts'

/** A run beside the session, and who gets what an edit makes of it. */
interface Borrower {
  readonly opened: Opened
  take(next: Snapshot): void
}

let borrower: Borrower | undefined

/** Parameters change another run than the session's, until the function is called that this returns. */
export function lendEdits(to: Borrower): () => void {
  borrower = to
  return () => {
    if (borrower === to) borrower = undefined
  }
}

/** The run that parameters change. */
export const editedRun = (): Opened | undefined => (borrower ?? useSession.getState()).opened

function editBorrowed({ opened, take }: Borrower, change: (scenario: Scenario) => Scenario): readonly Fault[] {
  const outcome = edit(opened, change)
  if (!outcome.ok) return outcome.faults
  take(outcome.next)
  if (outcome.leftOut !== undefined) sayWhatIsLeftOut(outcome.leftOut, 'Click the run’s title to choose another run.')
  return []
}

/**
 * Changes a parameter and runs the scenario again; says what is wrong when the value is not possible.
 *
 * @param cursor the step to go to; without it the step number stays where it exists. In Key steps mode the edited run
 *   starts at its first key step instead.
 */
export function editScenario(what: string, change: (scenario: Scenario) => Scenario, cursor?: number): void {
  const opened = editedRun()
  if (opened?.scenario.goal !== undefined) {
    const { allowed } = opened.scenario
    const lines = allowed === undefined ? [] : [`You may ${allowedWords(allowed)}.`]
    useNotices
      .getState()
      .show({ kind: 'error', ofPlace: true, title: `You cannot change ${what} in a challenge`, lines })
    return
  }
  if (borrower === undefined) usePlayer.getState().seek(opened?.cursor ?? 0)
  const builtIn = opened?.source.builtIn
  const edited = (old: Scenario) => asEdited(old, change(old), builtIn)
  const restarts = !borrower && !cursor && usePlayer.getState().pace === 'beats' && opened && hasKeySteps(opened)
  const faults = borrower
    ? editBorrowed(borrower, edited)
    : useSession.getState().edit(edited, restarts ? 0 : cursor, what)
  if (restarts && faults.length === 0) void goToLessonStart(opened)
  if (faults.length === 0) return
  useNotices.getState().show({
    kind: 'error',
    ofPlace: true,
    title: `This value for ${what} is not valid in this scenario`,
    lines: faultSentences(faults),
  })
}

/**
 * What a scenario says of its run, and expects of it, was written for its own values. An edited version of a built-in
 * one gets words of its own (`inWords`); the title of a user's own scenario is the user's.
 */
function asEdited(old: Scenario, changed: Scenario, builtIn: string | undefined): Scenario {
  // Another text brings its own words.
  if (changed.title !== old.title) return changed
  const basedOn = builtIn ?? changed.basedOn
  return { ...changed, summary: '', expect: [], ...(basedOn === undefined ? {} : { basedOn }) }
}
