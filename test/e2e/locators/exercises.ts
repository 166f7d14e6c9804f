// Controls of challenges and of predictions.
import { button, byRole, byText, type Scope } from './common.ts'

export const challenge = {
  pane: byRole('region', 'Challenge'),
  hint: button('Hint'),
  nextHint: button('Next hint'),
  tryAgain: button('Try again'),
  showSolution: button('Show a solution'),
  pendingCondition: byRole('img', 'Not met:'),
  failed: byText('This attempt does not reach the goal.'),
  solvedInOneMove: byText('Solved in one move, the minimum.'),
  shownSolution: (scope: Scope, moves: number) => scope.getByText(`This sample solution takes ${moves} moves.`),
  message: (scope: Scope, label: string) => scope.locator('[data-flying]').filter({ hasText: label }),
  messageBetween: (scope: Scope, from: string, to: string) => button(new RegExp(`to ${to} from ${from}`))(scope),
  /** An attempt that dropped a message. `met` is 1 if it met the goal's only condition, otherwise 0. */
  attempt: (scope: Scope, number: number, dropped: string, met: number) =>
    scope.getByRole('button', { name: `${number} drop ${dropped}` }).filter({ hasText: `${met} of 1` }),
}

export const predict = {
  answers: (scope: Scope) => scope.locator('[data-lettered] button'),
  verdict: (scope: Scope) => scope.getByTestId('verdict'),
  score: (scope: Scope, points: number, count: number) =>
    scope.getByTestId('score').filter({ hasText: `${points} of ${count} correct` }),
  replay: button('Replay this step'),
  nextQuestion: button('Next question'),
  saveResults: button('Save results'),
}

/**
 * Texts that would reveal the answer to each scenario's question. The spec also checks that they appear after the
 * answer.
 */
export const SPOILERS = {
  'chord-join-50': /from 44 to 50|58\.pred = 50|50 ∈ \(44|[Pp]redecessor 58 50|keys 46|on arrival/,
  'quorum-put-at-3-get-at-3': /returns v2|3 of 3 responses/,
  'mesos-two-frameworks': /picks MPI|[Oo]ffer to MPI|offers MPI|MPI receives “offer/,
  'mapreduce-word-count': /data-task="r2"(?:(?!data-task|data-output|<\/svg).)*rose|reducer 2 gets/,
}
