// Controls of the Practice page.
import { button, byRole, menuItem, type Scope } from './common.ts'

export const practice = {
  headerButton: (scope: Scope) => button('Practice')(scope.locator('header')),
  topicsItem: menuItem('Practice'),
  typeToggle: button(/^Problem type:/),
  typeLink: (scope: Scope, id: string) => scope.locator(`[data-problem-type="${id}"]`),
  typeScore: (scope: Scope, id: string) => practice.typeLink(scope, id).locator('small'),
  score: (correct: number, count: number) => `${correct} of ${count} correct`,
  parts: (scope: Scope) => scope.locator('[data-problem-part]'),
  fields: (scope: Scope) => practice.parts(scope).getByRole('textbox'),
  marked: (scope: Scope) => scope.locator('[data-marked-answer]'),
  result: (scope: Scope) => scope.locator('[data-focus-target=result]'),
  check: button('Check answer'),
  showMe: button('Show me'),
  backToProblem: button('Back to the problem'),
  newProblem: button('New problem'),
  explainCorrect: button('Explain correct entries'),
  reset: button('Reset progress'),
  undoReset: button('Undo'),
  present: button('Present'),
  copyLinkItem: menuItem('Copy link to this problem'),
  instructors: button('For instructors'),
  moodleItem: menuItem(/^Moodle XML/),
  heading: byRole('heading', /^Practice/),
}
