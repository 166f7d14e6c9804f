// Controls of the home page.
import { button, byRole, common, menuItem, type Scope } from './common.ts'

export const home = {
  start: byRole('link', /^Start with/),
  topic: (scope: Scope, id: string) => scope.locator(`main [data-topic="${id}"]`),
  secondLesson: (scope: Scope, topic: string) => scope.locator(`[data-second-lesson="${topic}"]`),
  staleReadWithReason: (scope: Scope) => common.narration(scope).filter({ hasText: /can be stale, because/ }),
  labItem: (scope: Scope, title: string) => menuItem(new RegExp(title))(scope),
  predictButton: (scope: Scope) => button('Predict')(scope.locator('header')),
}
