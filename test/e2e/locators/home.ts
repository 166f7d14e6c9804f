// Controls of the home page.
import { button, byRole, common, type Scope } from './common.ts'

export const home = {
  start: byRole('link', /^Start with/),
  primaryAction: (scope: Scope) => scope.locator('[data-primary-action]'),
  topicCard: (scope: Scope, id: string) => scope.locator(`[data-topic-card="${id}"]`),
  exportProgress: button(/^Export progress/),
  importProgress: button(/^Import progress/),
  resetProgress: button(/^Reset progress/),
  undoReset: button('Undo'),
  topic: (scope: Scope, id: string) => scope.locator(`main [data-topic="${id}"]`),
  /** The first or second lesson on the card of a core topic. */
  lesson: (scope: Scope, topic: string, index: number) =>
    scope.locator(`[data-topic-card="${topic}"] > div > p > a`).nth(index),
  staleReadWithReason: (scope: Scope) => common.narration(scope).filter({ hasText: /can be stale, because/ }),
  stopPredicting: (scope: Scope) => button('Stop predicting')(scope.locator('header')),
}
