// Controls of "Build your own".
import { button, type Scope } from './common.ts'

export const build = {
  linkOnCard: (scope: Scope, topic: string) => scope.locator(`[data-build="${topic}"]`),
  instruction: (scope: Scope) => scope.locator('[data-instruction]'),
  stepThrough: button('Step through it'),
  skipToEnd: button('skip to the end'),
  startAgain: button('Start again'),
}
