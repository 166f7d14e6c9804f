// The parts of the page that explain a changed run.
import { button, type Scope } from './common.ts'

export const outcome = {
  whatIfStrip: (scope: Scope) => scope.locator('[data-what-if-strip]'),
  backToLesson: button('Back to the lesson'),
  backToLecture: button('Back to the lecture'),
  backToOwnRun: button('Back to your run'),
  keyStepLabel: (scope: Scope, step: number) => scope.locator(`[data-milestone="${step}"][data-tense]`),
  rows: (scope: Scope) => scope.locator('[data-outcome-table] tbody tr'),
  showRunButtons: button(/^Show this run/),
  columnsAfterCrashOf58: ['Your run', 'Without the crash of node 58'],
  showAll: button('Show all'),
  compareRuns: button('Compare the runs'),
  openTable: (scope: Scope) => scope.locator('[data-open-outcome]'),
  evidenceMarks: (scope: Scope) => scope.locator('[data-evidence]'),
  suggestion: (scope: Scope) => scope.locator('[data-suggestion]'),
  nextTopic: (scope: Scope) => scope.locator('[data-next-topic]'),
  showEnd: button('Show the end'),
  showEarlierRead: button(/^Show the \w+ read$/),
  staleReadConclusion: '1 of 3 reads is stale',
  hopsWithoutFingers: 'without fingers takes 8 hops',
  continueRun: button('Continue'),
}
