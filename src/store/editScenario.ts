import { formatErrorSentences, type ValidationError } from '../engine/scenario/fault.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { hasKeySteps } from './beats.ts'
import { edit } from './byHand.ts'
import { allowedWords } from './challenge/allowed.ts'
import { useNotices } from './notices.ts'
import type { Opened, Snapshot } from './opened.ts'
import { usePlayer } from './player.ts'
import { sayWhatIsLeftOut, useSession } from './session.ts'
import { goToLessonStart } from './steppingMode.ts'

/** A run outside the session, with a callback that receives its edited version. */
interface Borrower {
  readonly opened: Opened
  onEdited(next: Snapshot): void
}

let borrower: Borrower | undefined

/**
 * Applies parameter edits to another run instead of the session's run. Returns a function that ends the redirection.
 */
export function lendEdits(to: Borrower): () => void {
  borrower = to
  return () => {
    if (borrower === to) borrower = undefined
  }
}

/** Returns the run that parameter edits currently apply to. */
export const editedRun = (): Opened | undefined => (borrower ?? useSession.getState()).opened

function editBorrowed(
  { opened, onEdited }: Borrower,
  change: (scenario: Scenario) => Scenario,
): readonly ValidationError[] {
  const outcome = edit(opened, change)
  if (!outcome.ok) return outcome.faults
  onEdited(outcome.next)
  if (outcome.removedActions !== undefined)
    sayWhatIsLeftOut(outcome.removedActions, 'Click the run’s title to choose another run.')
  return []
}

/**
 * Changes a parameter and runs the scenario again. Shows an error notice if the value is invalid.
 *
 * @param cursor the step to show. By default the step number is kept if that step exists; in Key steps mode, the edited
 * run starts at its first key step.
 */
export function editScenario(what: string, change: (scenario: Scenario) => Scenario, cursor?: number): void {
  const opened = editedRun()
  if (opened?.scenario.goal !== undefined) {
    const { allowed } = opened.scenario
    const lines = allowed === undefined ? [] : [`You may ${allowedWords(allowed)}.`]
    useNotices
      .getState()
      .show({ kind: 'error', clearsOnNavigation: true, title: `You cannot change ${what} in a challenge`, lines })
    return
  }
  if (borrower === undefined) usePlayer.getState().seek(opened?.cursor ?? 0)
  const builtIn = opened?.source.builtIn
  const edited = (old: Scenario) => asEdited(old, change(old), builtIn)
  const restarts =
    !borrower && !cursor && usePlayer.getState().steppingMode === 'beats' && opened && hasKeySteps(opened)
  const faults = borrower
    ? editBorrowed(borrower, edited)
    : useSession.getState().edit(edited, restarts ? 0 : cursor, what)
  if (restarts && faults.length === 0) void goToLessonStart(opened)
  if (faults.length === 0) return
  useNotices.getState().show({
    kind: 'error',
    clearsOnNavigation: true,
    title: `This value for ${what} is not valid in this scenario`,
    lines: formatErrorSentences(faults),
  })
}

/**
 * Clears the summary and the expectations, because they were written for the old parameters. An edited built-in
 * scenario later gets a new title and summary (`withEditDescription`). The user's own scenario keeps its title.
 */
function asEdited(old: Scenario, changed: Scenario, builtIn: string | undefined): Scenario {
  // An edit that sets a new title, such as choosing another input text, supplies its own description.
  if (changed.title !== old.title) return changed
  const basedOn = builtIn ?? changed.basedOn
  return { ...changed, summary: '', expect: [], ...(basedOn === undefined ? {} : { basedOn }) }
}
