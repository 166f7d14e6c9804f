// Controls of the home page.
import { button, byRole, type Scope } from './common.ts'

export const home = {
  start: byRole('link', /^Start with/),
  topic: (scope: Scope, id: string) => scope.locator(`main [data-topic="${id}"]`),
  secondLesson: (scope: Scope, topic: string) => scope.locator(`[data-second-lesson="${topic}"]`),
  predictButton: (scope: Scope) => button('Predict')(scope.locator('header')),
}
