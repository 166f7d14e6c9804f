// Controls of self-study mode, questions and tasks.
import { button, byRole, nodeButton, type Scope } from './common.ts'

export const study = {
  start: button('Study on your own'),
  footer: byRole('region', 'Chapter navigation'),
  next: button(/^(Next|Skip|Reveal|Finish)$/),
  reveal: button('Reveal'),
  suggestion: button(/^(Continue: |Next chapter: |Practice for the exam)/),
  back: button('Back'),
  scrollDownLabel: 'More below',
  openInLab: button('Show all controls'),
  backToChapter: button('Back to the chapter'),
  pageControls: (scope: Scope) =>
    scope.locator(
      'main :is(button, input, textarea, [data-risk-cell][role=button]):visible:not([data-part=timeline] *)',
    ),
  liveSettings: byRole('group', 'Settings'),
  finishedTick: byRole('img', 'Finished:'),
  mistakes: (scope: Scope) => scope.getByRole('region', { name: 'Questions that you missed' }).getByRole('listitem'),
  /** A text that gives the length of a chapter. */
  length: (scope: Scope, steps: number) => scope.getByText(new RegExp(`\\b${steps} steps\\b`)),
  counter: (scope: Scope, step: number, steps: number) => scope.getByText(`Step ${step} of ${steps}`),
  result: (scope: Scope, finished: number, stops: number) =>
    scope.getByText(new RegExp(`You have finished ${finished} of ${stops} steps`)),
}

export const question = {
  choices: (scope: Scope) => scope.getByRole('list', { name: 'Choices' }).getByRole('listitem'),
  explanations: (scope: Scope) => scope.getByRole('list', { name: 'Choices' }).getByRole('paragraph'),
  revealWarning: byRole('heading', 'Choose an answer, or press → to reveal it'),
  phase: (scope: Scope) => scope.locator('div[data-phase]'),
  phaseButton: (scope: Scope, name: string) =>
    scope.getByRole('group', { name: 'Phases' }).getByRole('button', { name, exact: true }),
  hands: (scope: Scope, letter: string, vote: 1 | 2) =>
    scope.getByRole('textbox', { name: `Hands for ${letter} in the ${vote === 1 ? 'first' : 'second'} vote` }),
  bars: (scope: Scope) => scope.locator('[data-round]'),
}

export const task = {
  panel: byRole('complementary', 'Task'),
  hint: button(/^(Hint|Next hint)$/),
  tryAgain: button('Try again'),
  code: (scope: Scope, name: string) => scope.getByRole('textbox', { name }),
  runFunctions: button('Run these functions'),
  errorInMap: (scope: Scope) => scope.getByRole('alert').getByText('Error in map, line 1'),
  stillAddsFeedback: (scope: Scope) => scope.getByText('still adds them'),
  riskCell: (scope: Scope, choice: string) => scope.locator(`[data-risk-cell="${choice}"]`),
  replicasSlider: byRole('slider', 'Replicas'),
  machine: (scope: Scope, name: string) => scope.locator(`svg [data-node="${name}"]`),
  cutPower: nodeButton('Cut power'),
  showSolution: button('Show a solution'),
  solved: (scope: Scope) => scope.locator('[data-solved="true"]'),
  metGoals: (scope: Scope) => scope.locator('[data-met="true"]'),
}
