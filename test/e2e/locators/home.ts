// Controls of the home page.
import { button, byRole, common, menuItem, type Scope } from './common.ts'

export const home = {
  start: byRole('link', /^Start with/),
  primaryAction: (scope: Scope) => scope.locator('[data-primary-action]'),
  topicCard: (scope: Scope, id: string) => scope.locator(`[data-topic-card="${id}"]`),
  exportProgress: button(/^Export progress/),
  importProgress: button(/^Import progress/),
  resetProgress: button(/^Reset progress/),
  undoReset: button('Undo'),
  topic: (scope: Scope, id: string) => scope.locator(`main [data-topic="${id}"]`),
  secondLesson: (scope: Scope, topic: string) => scope.locator(`[data-second-lesson="${topic}"]`),
  staleReadWithReason: (scope: Scope) => common.narration(scope).filter({ hasText: /can be stale, because/ }),
  labItem: (scope: Scope, title: string) => menuItem(new RegExp(title))(scope),
  predictButton: (scope: Scope) => button('Predict')(scope.locator('header')),
}
