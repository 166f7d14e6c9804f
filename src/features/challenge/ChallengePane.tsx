import { create } from 'zustand'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { PhraseTable } from '../../engine/text/phraseTable.ts'
import { jumpToStep, pausePlayback, usePlayer } from '../../store/player/player.ts'
import { describeAllowedChallengeActions } from '../../store/session/allowedMoves.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { mainSession, useLoadedRun, useSession } from '../../store/session/session.ts'
import { useIsPresenting } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { InvariantStatusIcon } from '../../ui/invariants/InvariantStatusIcon.tsx'
import { InFlightMessageList } from '../../ui/panes/InFlightMessageList.tsx'
import { describeUserAction } from '../../ui/timeline/actionText.ts'
import styles from './ChallengePane.module.css'
import { type ChallengeAttempt, evaluateChallengeAttempt, listChallengeAttempts } from './evaluateAttempts.ts'

/**
 * The number of hints revealed for each challenge, keyed by the text of its goal. The counts persist when the student
 * opens another run.
 */
const useRevealedHints = create<Readonly<Record<string, number>>>()(() => ({}))

/** For each action on a message in flight, the label of its item in the message's menu. */
const MESSAGE_ACTIONS: PhraseTable = {
  drop: 'Drop',
  delay: 'Delay',
  duplicate: 'Duplicate',
  deliver: 'Deliver now',
}

/** Shows the goal of a challenge, the current branch's progress toward it, the attempts and the hints. */
export function ChallengePane() {
  const opened = useLoadedRun()
  const presenting = useIsPresenting()
  const goal = opened?.scenario.goal
  if (opened === undefined || goal === undefined) return null
  const attempt = evaluateChallengeAttempt(opened, opened.branch) as ChallengeAttempt
  const attempts = listChallengeAttempts(opened)
  return (
    <section className={styles.pane} aria-label="Challenge" data-projected={presenting || undefined}>
      <div className={styles.part}>
        <h2 className={styles.goal}>{goal.says}</h2>
        <p className={styles.allowed}>At the end of the run, this must be true:</p>
        <ul className={styles.conditions} aria-label="Conditions to meet by the end of the run">
          {attempt.parts.map(({ says, met }) => {
            const state = met ? 'holds' : attempt.isOver ? 'violated' : 'pending'
            return (
              <li key={says} data-met={met} className={styles[state]}>
                <InvariantStatusIcon state={state} />
                {says}
                <b>{STATUS_LABELS[state]}</b>
              </li>
            )
          })}
        </ul>
        <p className={styles.outcome} role="status">
          {attempt.met
            ? describeSolution(attempt, opened.scenario)
            : attempt.isOver && 'This attempt does not reach the goal.'}
        </p>
        {!attempt.met && !attempt.isOver && <AllowedMoves allowed={opened.scenario.allowed} presenting={presenting} />}
      </div>
      {attempts.length > 0 && <ChallengeAttemptList opened={opened} attempts={attempts} />}
      <ChallengeHelp opened={opened} attempts={attempts} />
    </section>
  )
}

/** Describes the allowed moves, and lists the in-flight messages so that the user can act on them here. */
function AllowedMoves({ allowed = [], presenting }: { allowed?: Scenario['allowed']; presenting: boolean }) {
  if (allowed.length === 0) return null
  const items = allowed.flatMap(({ do: verb }) => MESSAGE_ACTIONS[verb] ?? []).map((item) => `“${item}”`)
  return (
    <>
      <p className={styles.allowed}>You may {describeAllowedChallengeActions(allowed)}.</p>
      {items.length > 0 && !presenting && (
        <>
          <p className={styles.allowed}>
            Step forward until the message is in flight. Then click the message and choose {items.join(' or ')}.
          </p>
          <p className={styles.flying}>
            In flight: <InFlightMessageList />
          </p>
        </>
      )}
    </>
  )
}

const STATUS_LABELS = { holds: 'met', violated: 'not met', pending: 'needs a move' } as const

/** Describes how many moves the solution took, and whether fewer moves are enough. */
function describeSolution({ moves, isSampleSolution }: ChallengeAttempt, { solution }: Scenario): string {
  const count = (moveCount: number) => (moveCount === 1 ? 'one move' : `${moveCount} moves`)
  if (isSampleSolution) return `This sample solution takes ${count(moves.length)}.`
  const solved = `Solved in ${count(moves.length)}`
  if (solution === undefined) return `${solved}.`
  return solution.length < moves.length
    ? `${solved}. Can you solve it in ${count(solution.length)}?`
    : `${solved}, the minimum.`
}

/** Shows the hints one at a time, and the buttons that restart the challenge or show a solution. */
function ChallengeHelp({ opened, attempts }: { opened: LoadedRun; attempts: readonly ChallengeAttempt[] }) {
  const { goal, hints = [], solution } = opened.scenario
  const name = goal?.says ?? ''
  const taken = useRevealedHints((counts) => counts[name] ?? 0)
  const shown = attempts.find(({ isSampleSolution }) => isSampleSolution)
  const isSolved = attempts.some(({ met }) => met)
  const mayShow = solution !== undefined && (attempts.length > 0 || taken >= hints.length)
  return (
    <div className={styles.part}>
      <div aria-live="polite">
        {taken > 0 && (
          <>
            <h3 className={styles.heading}>
              Hint {taken} of {hints.length}
            </h3>
            <p className={styles.hint}>{hints[taken - 1]}</p>
          </>
        )}
      </div>
      <div className={styles.buttons}>
        {opened.branch !== 0 && (
          <Button weight="solid" onClick={tryAgain}>
            Try again
          </Button>
        )}
        {taken < hints.length && !isSolved && (
          <Button onClick={() => useRevealedHints.setState({ [name]: taken + 1 })}>
            {taken === 0 ? 'Hint' : 'Next hint'}
          </Button>
        )}
        {mayShow && (
          <Button
            weight="quiet"
            onClick={() => {
              const [action, ...later] = solution
              if (action === undefined) return
              const { pause, seek, play } = usePlayer.getState()
              const { addBranch, switchTo } = mainSession.getState()
              pause()
              if (shown === undefined) addBranch({ parent: 0, action, later })
              else switchTo(shown.branch)
              seek(action.at_step ?? 0)
              play()
            }}
          >
            Show a solution
          </Button>
        )}
      </div>
    </div>
  )
}

/** Returns to the start of the original scenario, before any moves. */
function tryAgain(): void {
  pausePlayback()
  mainSession.getState().switchTo(0)
  jumpToStep(0)
}

/**
 * Lists the attempts at a challenge, with a bar for the number of conditions met. Clicking an attempt opens its branch.
 */
function ChallengeAttemptList({ opened, attempts }: { opened: LoadedRun; attempts: readonly ChallengeAttempt[] }) {
  const switchTo = useSession((session) => session.switchTo)
  return (
    <div className={styles.part}>
      <h3 className={styles.heading}>Attempts</h3>
      <ol className={styles.attempts}>
        {attempts.map(({ branch, moves, parts, isSampleSolution }, i) => {
          const met = parts.filter((part) => part.met).length
          const recording = opened.tree.recording(branch) ?? opened.recording
          const description = moves.map((move) => describeUserAction(move, opened.protocol, recording)).join(', ')
          return (
            <li key={branch}>
              <button
                type="button"
                aria-current={branch === opened.branch}
                title={description}
                onClick={() => switchTo(branch)}
              >
                <span className={styles.number}>{i + 1}</span>
                <span className={styles.description}>{isSampleSolution ? 'Sample solution' : description}</span>
                <meter className="visually-hidden" min={0} max={parts.length} value={met} />
                <svg className={styles.bar} aria-hidden="true">
                  <rect width="100%" height="6" y="5" className={styles.track} />
                  <rect width={`${(100 * met) / parts.length}%`} height="6" y="5" />
                </svg>
                <b>
                  {met} of {parts.length}
                </b>
              </button>
            </li>
          )
        })}
      </ol>
    </div>
  )
}
