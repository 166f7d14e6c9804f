import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { PhraseTable } from '../../engine/text/phraseTable.ts'
import { describeAllowedChallengeActions } from '../../narration/challengeMoves.ts'
import { jumpToStep, pausePlayback, usePlayer } from '../../store/player/player.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { mainSession, useLoadedRun } from '../../store/session/session.ts'
import { useIsPresenting } from '../../store/view.ts'
import { TextWithFormulas } from '../../ui/formula/TextWithFormulas.tsx'
import { InFlightMessageList } from '../../ui/panes/InFlightMessageList.tsx'
import { describeUserAction } from '../../ui/timeline/actionText.ts'
import { type ChallengeAttempt, evaluateChallengeAttempt, listChallengeAttempts } from './evaluateAttempts.ts'
import styles from './TaskPanel.module.css'
import { TaskPanel } from './TaskPanel.tsx'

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
  if (opened?.scenario.goal === undefined) return null
  const { scenario } = opened
  const attempt = evaluateChallengeAttempt(opened, opened.branch) as ChallengeAttempt
  const attempts = listChallengeAttempts(opened)
  const failure = attempt.isOver ? 'This attempt does not reach the goal.' : undefined
  return (
    <section className={styles.challenge} aria-label="Challenge">
      <TaskPanel
        task={opened.scenario.goal.says}
        showsTask
        goals={attempt.parts}
        outcome={attempt.met ? describeSolution(attempt, scenario) : failure}
        hints={scenario.hints}
        hasAttempted={attempts.length > 0}
        how={!attempt.isOver && <AllowedChallengeMoves allowed={scenario.allowed} />}
        onTryAgain={opened.branch === 0 ? undefined : tryAgain}
        onShowSolution={scenario.solution && (() => playSolution(scenario, attempts))}
      >
        {attempts.length > 0 && <ChallengeAttemptList opened={opened} attempts={attempts} />}
      </TaskPanel>
    </section>
  )
}

/** Describes the allowed moves, and lists the in-flight messages so that the user can act on them here. */
export function AllowedChallengeMoves({ allowed = [], how }: { allowed?: Scenario['allowed']; how?: string }) {
  const presenting = useIsPresenting()
  const items = allowed.flatMap(({ do: verb }) => MESSAGE_ACTIONS[verb] ?? []).map((item) => `“${item}”`)
  const offersMessages = items.length > 0 && !presenting
  const instruction = offersMessages
    ? ` Step until the message is in flight, then click it and choose ${items.join(' or ')}.`
    : ''
  return (
    <>
      <p>
        {how !== undefined ? (
          <TextWithFormulas text={how} />
        ) : (
          allowed.length > 0 && `You may ${describeAllowedChallengeActions(allowed)}.${instruction}`
        )}
      </p>
      {offersMessages && (
        <div className={styles.flying} role="group" aria-label="Messages in flight">
          <InFlightMessageList minShown={3} />
        </div>
      )}
    </>
  )
}

/** Describes how many moves the solution took, and whether fewer moves are enough. */
function describeSolution({ moves, isSampleSolution }: ChallengeAttempt, { solution }: Scenario): string {
  const count = (moveCount: number) => (moveCount === 1 ? 'one move' : `${moveCount} moves`)
  // The replay of a student's answer has the moves in its scenario.
  if (moves.length === 0) return 'This run meets every goal.'
  if (isSampleSolution) return `This sample solution takes ${count(moves.length)}.`
  const solved = `Solved in ${count(moves.length)}`
  if (solution === undefined) return `${solved}.`
  return solution.length < moves.length
    ? `${solved}. Can you solve it in ${count(solution.length)}?`
    : `${solved}, the minimum.`
}

function playSolution({ solution = [] }: Scenario, attempts: readonly ChallengeAttempt[]): void {
  const [action, ...later] = solution
  if (action === undefined) return
  const shown = attempts.find(({ isSampleSolution }) => isSampleSolution)
  const { addBranch, switchTo } = mainSession.getState()
  pausePlayback()
  if (shown === undefined) addBranch({ parent: 0, action, later })
  else switchTo(shown.branch)
  jumpToStep(action.at_step ?? 0)
  usePlayer.getState().play()
}

/** Returns to the start of the original scenario, before any moves. */
function tryAgain(): void {
  pausePlayback()
  mainSession.getState().switchTo(0)
  jumpToStep(0)
}

/** Lists the attempts at a challenge, with the number of goals met. Clicking an attempt opens its branch. */
function ChallengeAttemptList({ opened, attempts }: { opened: LoadedRun; attempts: readonly ChallengeAttempt[] }) {
  return (
    <>
      <h3>Attempts</h3>
      <ol>
        {attempts.map(({ branch, moves, parts, isSampleSolution }, i) => {
          const recording = opened.tree.recording(branch) ?? opened.recording
          const description = moves.map((move) => describeUserAction(move, opened.protocol, recording)).join(', ')
          return (
            <li key={branch}>
              <button
                type="button"
                className={styles.attempt}
                aria-current={branch === opened.branch}
                title={description}
                onClick={() => mainSession.getState().switchTo(branch)}
              >
                <span>{i + 1}</span>
                <span className={styles.description}>{isSampleSolution ? 'Sample solution' : description}</span>
                {parts.filter(({ met }) => met).length} of {parts.length}
              </button>
            </li>
          )
        })}
      </ol>
    </>
  )
}
